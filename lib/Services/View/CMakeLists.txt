tenon_add_library(View OPTIMIZE g
                  DEPENDS Support Sema Lts Search Program Lower Runs Goals CRead CProject CRun CThreads CCheck CRepair CSync
                          Report Workspace)

if(NOT EMSCRIPTEN)
  # The files of the page become part of the library; see Assets.cpp.
  file(GLOB assets CONFIGURE_DEPENDS page/* vendor/*.js)
  set(script ${CMAKE_CURRENT_BINARY_DIR}/page.js)
  add_custom_command(OUTPUT ${script} DEPENDS ${assets} PageScript.cmake VERBATIM
    COMMAND ${CMAKE_COMMAND} -DESBUILD=${ESBUILD} -DOUTPUT=${script} -P ${CMAKE_CURRENT_SOURCE_DIR}/PageScript.cmake)
  target_sources(tenonView PRIVATE ${script})
  set_source_files_properties(Assets.cpp PROPERTIES OBJECT_DEPENDS "${assets};${script}" SKIP_UNITY_BUILD_INCLUSION ON
    SKIP_PRECOMPILE_HEADERS ON COMPILE_DEFINITIONS "TENON_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\";TENON_PAGE_SCRIPT=\"${script}\"")
else()
  # The workbench bundles the page itself.
  set_source_files_properties(Assets.cpp Page.cpp PROPERTIES HEADER_FILE_ONLY ON SKIP_UNITY_BUILD_INCLUSION ON)
endif()
