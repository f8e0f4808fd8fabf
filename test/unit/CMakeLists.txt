# The folders here are those of lib. The tests of Core/Lts become the program tenon-unit-Core-Lts, and their names in ctest
# begin with unit.Core.Lts. `tenon-unit-tests` builds all programs.
# Sources without a test in them are helpers (generators, naive references), which every area can use.
add_custom_target(tenon-unit-tests)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
set(helpers)
set(areas)
foreach(source ${sources})
  file(STRINGS ${source} tests REGEX "^(TEST|TEST_F|TEST_P|TYPED_TEST|RC_GTEST_PROP|RC_GTEST_FIXTURE_PROP)\\(" LIMIT_COUNT 1)
  cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} OUTPUT_VARIABLE path)
  cmake_path(GET path PARENT_PATH area)
  if(NOT tests)
    list(APPEND helpers ${source})
  elseif(area STREQUAL "")
    message(SEND_ERROR "test/unit/${path}: a test belongs into the folder of its library")
  else()
    string(REPLACE "/" "-" area ${area})
    list(APPEND areas ${area})
    list(APPEND sources_${area} ${source})
  endif()
endforeach()
list(REMOVE_DUPLICATES areas)

set(environment)
add_library(tenonTesting STATIC ${helpers})
target_include_directories(tenonTesting PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tenonTesting PUBLIC tenonFullHost ${TENON_LIBRARIES} GTest::gtest rapidcheck rapidcheck_gtest)
set_source_files_properties(SourceFolder.cpp PROPERTIES COMPILE_DEFINITIONS "TENON_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\""
                            SKIP_PRECOMPILE_HEADERS ON)
# The macros of RapidCheck reuse their own names in nested scopes.
target_compile_options(tenonTesting PUBLIC -Wno-shadow)
# Tests are compiled one by one, so that each has its own names. They share one precompiled header.
target_precompile_headers(tenonTesting PRIVATE <gtest/gtest.h> <rapidcheck.h> <rapidcheck/gtest.h> <deque> <random> <thread>
                          <llvm/ADT/BitVector.h> <llvm/ADT/DenseSet.h> <llvm/ADT/DynamicAPInt.h> <llvm/ADT/StringExtras.h>
                          <llvm/ADT/StringSet.h> <llvm/Support/FileSystem.h> <llvm/Support/JSON.h> <llvm/Support/SourceMgr.h>)
tenon_optimize(tenonTesting g)
foreach(area ${areas})
  set(program tenon-unit-${area})
  add_executable(${program} ${sources_${area}})
  target_link_libraries(${program} PRIVATE tenonTesting GTest::gtest_main)
  target_precompile_headers(${program} REUSE_FROM tenonTesting)
  tenon_optimize(${program} g)
  string(REPLACE "-" "." prefix unit.${area}.)
  gtest_discover_tests(${program} TEST_PREFIX ${prefix} TEST_LIST tests_${area} DISCOVERY_TIMEOUT 60)
  add_dependencies(tenon-unit-tests ${program})
  string(APPEND environment "if(tests_${area})\n")
  string(APPEND environment "  set_tests_properties(\${tests_${area}} PROPERTIES ENVIRONMENT \"${TENON_TEST_ENVIRONMENT}\")\n")
  string(APPEND environment "endif()\n")
endforeach()
# gtest_discover_tests cannot pass on a property that is a list, so ctest reads this file after the lists of tests.
file(CONFIGURE OUTPUT environment.cmake CONTENT "${environment}" @ONLY)
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/environment.cmake)
