include(GoogleTest)
include(ProcessorCount)

# Nothing here changes how tenon itself is built, so the tests get the very program that users have.
tenon_link_quickly()

# The environment counts when it is set while CMake runs.
if(DEFINED ENV{TENON_CORPUS})
  set(TENON_CORPUS $ENV{TENON_CORPUS} CACHE PATH "" FORCE)
endif()
set(TENON_CORPUS ${PROJECT_SOURCE_DIR}/../shared/corpus
    CACHE PATH "Models by others with known facts, for the tests that need them")
cmake_path(NORMAL_PATH TENON_CORPUS)
if(NOT EXISTS ${TENON_CORPUS})
  message(STATUS "corpus not found at ${TENON_CORPUS}: corpus tests are skipped (set TENON_CORPUS)")
endif()

# What every test finds in its environment. The libraries of the system are not instrumented, so a container that
# crosses the border to them would be reported by mistake.
set(TENON_TEST_ENVIRONMENT
    "TENON_CORPUS=${TENON_CORPUS}"
    "TENON_EXPENSIVE_CHECKS=1"
    "TENON_SOURCE_DIR=${PROJECT_SOURCE_DIR}"
    "ASAN_OPTIONS=detect_container_overflow=0:detect_stack_use_after_return=0:allow_user_poisoning=0:use_sigaltstack=0"
    "UBSAN_OPTIONS=print_stacktrace=1")

# lit: one ctest test for each folder here that has tests in it.
if(TARGET tenon-mpi AND MPIEXEC_EXECUTABLE)
  set(TENON_HAS_MPI ON)
else()
  message(STATUS "MPI not found: the tests of tenon-mpi are skipped")
endif()
configure_file(lit.site.cfg.py.in lit.site.cfg.py @ONLY)
ProcessorCount(processors)
file(GLOB areas LIST_DIRECTORIES true CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *)
list(REMOVE_ITEM areas unit bench fuzz plain)
foreach(area ${areas})
  file(GLOB_RECURSE tests CONFIGURE_DEPENDS ${area}/*.test ${area}/*.fsp ${area}/*.lts ${area}/*.c)
  if(tests)
    file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/${area})
    # Each lit would rewrite one file with the times of all tests, and two that end together can garble it.
    add_test(NAME lit.${area} COMMAND ${Python3_EXECUTABLE} -B ${TENON_LIT} -sv --no-progress-bar -j ${processors}
                                      --skip-test-time-recording --show-unsupported
                                      --xunit-xml-output ${CMAKE_CURRENT_BINARY_DIR}/${area}/results.xml
                                      ${CMAKE_CURRENT_BINARY_DIR}/${area})
    set_tests_properties(lit.${area} PROPERTIES ENVIRONMENT "${TENON_TEST_ENVIRONMENT}")
  endif()
endforeach()

# Every example states what it shows as goals with their expected verdicts, so that it is its own test.
if(TARGET tenon)
  file(GLOB examples CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/examples/*.fsp ${PROJECT_SOURCE_DIR}/examples/papers/*.fsp)
  foreach(example ${examples})
    if(IS_SYMLINK ${example})
      continue()
    endif()
    cmake_path(GET example STEM name)
    add_test(NAME example.${name} COMMAND tenon check ${example})
    set_tests_properties(example.${name} PROPERTIES ENVIRONMENT "${TENON_TEST_ENVIRONMENT}" TIMEOUT 60)
  endforeach()
endif()

add_custom_target(check-lit COMMAND ${Python3_EXECUTABLE} -B ${TENON_LIT} -sv ${CMAKE_CURRENT_BINARY_DIR}
                  USES_TERMINAL VERBATIM)
foreach(tool tenon tenon-opt tenon-mpi tenon-client)
  if(TARGET ${tool})
    add_dependencies(check-lit ${tool})
  endif()
endforeach()

add_subdirectory(unit)
add_subdirectory(bench)
add_subdirectory(fuzz)
add_subdirectory(plain)
add_subdirectory(client)
