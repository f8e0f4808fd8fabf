# A room may depend on those before it, and on no other.
foreach(room Support Syntax Sema Lts Reference Search Formats Control Program Lower Explore Certify Check Diagram Logic Symbolic Learn AssumeGuarantee Interface Behavior Edit Repair Emit Grade CProgram Ask View Lsp)
  if(NOT (EMSCRIPTEN AND room STREQUAL Grade)) # The language server does not grade.
    add_subdirectory(${room})
  endif()
endforeach()
