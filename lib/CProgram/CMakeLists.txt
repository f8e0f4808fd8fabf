# Each part is compiled as a unit of its own, and may use those before it.
foreach(part Read Run Repair)
  add_subdirectory(${part})
endforeach()
add_library(tenonCProgram ALIAS tenonCRepair)
