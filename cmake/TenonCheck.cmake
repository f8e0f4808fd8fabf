# Adds checks by Tenon to CTest. It comes with find_package(Tenon), and also works by a plain include().
#
#   tenon_add_check(NAME name SOURCES files... [OPTIONS options...] [SARIF file] [TIMEOUT seconds])
#
# The test runs `tenon check` on the files, and passes if all goals are as wanted. Sources in C or C++ are one program,
# which is read with the flags that the project compiles it with.
#
#   SOURCES  They are relative to the current source folder.
#   OPTIONS  Further words for `tenon check`. It runs in the top source folder, to which paths in SARIF are relative.
#   SARIF    The report goes to this file instead of the test's output. It is relative to the current build folder.
#   TIMEOUT  After this time, the goals that are still open are unknown, and the test fails.
#
# The cache variable TENON_EXECUTABLE names the program. It is looked for in this installation, and then on the path.

include_guard(GLOBAL)
cmake_policy(PUSH)
cmake_policy(VERSION 3.16...3.25)

set_property(GLOBAL PROPERTY _TENON_CHECK_FOLDER "${CMAKE_CURRENT_LIST_DIR}")

function(_tenon_export_compile_commands folder)
  get_directory_property(targets DIRECTORY "${folder}" BUILDSYSTEM_TARGETS)
  set_property(TARGET ${targets} PROPERTY EXPORT_COMPILE_COMMANDS ON)
  get_directory_property(subfolders DIRECTORY "${folder}" SUBDIRECTORIES)
  foreach(subfolder IN LISTS subfolders)
    _tenon_export_compile_commands("${subfolder}")
  endforeach()
endfunction()

# CMAKE_EXPORT_COMPILE_COMMANDS would miss the targets that exist already. So all are marked when the last is known.
function(_tenon_need_compile_commands)
  if(CMAKE_VERSION VERSION_LESS 3.20 OR NOT CMAKE_GENERATOR MATCHES "Makefiles|Ninja")
    message(FATAL_ERROR "tenon_add_check: C and C++ need compile_commands.json, "
                        "and so CMake 3.20 or later with a generator for Ninja or Make")
  endif()
  get_property(is_planned GLOBAL PROPERTY _TENON_EXPORTS_COMPILE_COMMANDS)
  if(NOT is_planned)
    set_property(GLOBAL PROPERTY _TENON_EXPORTS_COMPILE_COMMANDS ON)
    cmake_language(DEFER DIRECTORY "${CMAKE_SOURCE_DIR}" CALL _tenon_export_compile_commands "${CMAKE_SOURCE_DIR}")
  endif()
endfunction()

function(tenon_add_check)
  cmake_parse_arguments(PARSE_ARGV 0 ARG "" "NAME;SARIF;TIMEOUT" "SOURCES;OPTIONS")
  if(DEFINED ARG_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "tenon_add_check: unexpected arguments: ${ARG_UNPARSED_ARGUMENTS}")
  endif()
  if(NOT DEFINED ARG_NAME OR NOT DEFINED ARG_SOURCES)
    message(FATAL_ERROR "tenon_add_check: NAME and SOURCES are needed")
  endif()
  foreach(keyword SARIF TIMEOUT)
    if(keyword IN_LIST ARG_KEYWORDS_MISSING_VALUES)
      message(FATAL_ERROR "tenon_add_check: ${keyword} needs a value")
    endif()
  endforeach()
  if(DEFINED ARG_TIMEOUT AND NOT ARG_TIMEOUT MATCHES "^[1-9][0-9]*$")
    message(FATAL_ERROR "tenon_add_check: TIMEOUT needs a whole number of seconds, not '${ARG_TIMEOUT}'")
  endif()

  # This file is installed in lib/cmake/Tenon, or one level deeper where libraries have a folder for each processor.
  get_property(own_folder GLOBAL PROPERTY _TENON_CHECK_FOLDER)
  find_program(TENON_EXECUTABLE tenon HINTS "${own_folder}/../../../bin" "${own_folder}/../../../../bin"
               DOC "The model checker that tenon_add_check runs")
  if(NOT TENON_EXECUTABLE)
    message(FATAL_ERROR "tenon_add_check: the program tenon was not found; set TENON_EXECUTABLE to its path")
  endif()

  set(files)
  set(database)
  foreach(source IN LISTS ARG_SOURCES)
    get_filename_component(file "${source}" ABSOLUTE)
    list(APPEND files "${file}")
    if(file MATCHES "[.](c|C|cc|cpp|cxx|c[+][+])$")
      _tenon_need_compile_commands()
      set(database -p "${CMAKE_BINARY_DIR}")
    endif()
  endforeach()

  set(options)
  if(DEFINED ARG_SARIF)
    get_filename_component(report "${ARG_SARIF}" ABSOLUTE BASE_DIR "${CMAKE_CURRENT_BINARY_DIR}")
    get_filename_component(report_folder "${report}" DIRECTORY)
    file(MAKE_DIRECTORY "${report_folder}")
    list(APPEND options --format=sarif -o "${report}")
  endif()
  if(DEFINED ARG_TIMEOUT)
    list(APPEND options --timeout=${ARG_TIMEOUT})
  endif()

  # The user's options come last, because the words behind a `--` among them are the arguments of a C program.
  add_test(NAME "${ARG_NAME}" COMMAND "${TENON_EXECUTABLE}" check ${database} ${files} ${options} ${ARG_OPTIONS}
           WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  set_tests_properties("${ARG_NAME}" PROPERTIES LABELS tenon)
  if(DEFINED ARG_TIMEOUT)
    # Tenon ends by itself and reports what it knows, so CTest must not end it first.
    math(EXPR patience "${ARG_TIMEOUT} * 2 + 30")
    set_tests_properties("${ARG_NAME}" PROPERTIES TIMEOUT ${patience})
  endif()
endfunction()

cmake_policy(POP)
