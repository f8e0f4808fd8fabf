# What the commands, the page, the editor and other programs call.
add_subdirectory(Report)
if(NOT EMSCRIPTEN) # The language server does not grade.
  add_subdirectory(Grade)
endif()
add_subdirectory(Workspace)
add_subdirectory(View)
add_subdirectory(Lsp)
if(NOT EMSCRIPTEN)
  add_subdirectory(Logs)
  add_subdirectory(Api)
endif()
