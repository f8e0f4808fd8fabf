# The groups of libraries. A library may use only those that are added before it, which cmake/Libraries.cmake enforces.
foreach(group Support IR Core Front Lower Check Engines Repair C Services)
  add_subdirectory(${group})
endforeach()
