cmake_minimum_required(VERSION 4.4)
project(tenon VERSION 0.9.0 LANGUAGES C CXX)

set(CMAKE_C_STANDARD 23)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # There are none, and looking for them would read every source twice.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Build type" FORCE)
endif()

option(BUILD_TESTING "Build the tests and benchmarks, too" OFF)
option(TENON_OPTIMIZE_ALL "Optimize all code fully, as for the packages, which takes about half as long again" OFF)
option(TENON_SANITIZE "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(TENON_COVERAGE "Build with gcov instrumentation" OFF)
option(TENON_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(CMAKE_COMPILE_WARNING_AS_ERROR "Turn warnings on and make them errors, as the presets do" OFF)
set(TENON_FILES_PER_UNIT 0 CACHE STRING "How many sources are compiled together; 0 stands for a whole library")

include(GNUInstallDirs)
include(cmake/CompilerCache.cmake)
if(EMSCRIPTEN)
  include(cmake/WebDependencies.cmake)
else()
  include(cmake/Dependencies.cmake)
endif()

configure_file(include/tenon/Config/Version.h.in include/tenon/Config/Version.h @ONLY)

# What `tenon --version` says of the build.
configure_file(include/tenon/Config/Build.h.in include/tenon/Config/Build.h @ONLY)
set(TENON_REVISION_HEADER ${PROJECT_BINARY_DIR}/include/tenon/Config/Revision.h)
add_custom_target(tenonRevision BYPRODUCTS ${TENON_REVISION_HEADER}
                  COMMAND ${CMAKE_COMMAND} -DSOURCE_DIR=${PROJECT_SOURCE_DIR} -DOUTPUT=${TENON_REVISION_HEADER}
                          -P ${PROJECT_SOURCE_DIR}/include/tenon/Config/Revision.cmake
                  COMMENT "" VERBATIM)

# What every target of the project is compiled with.
add_library(tenonOptions INTERFACE)
target_include_directories(tenonOptions INTERFACE ${PROJECT_SOURCE_DIR}/include ${PROJECT_BINARY_DIR}/include)
target_include_directories(tenonOptions SYSTEM INTERFACE ${LLVM_INCLUDE_DIRS})
separate_arguments(TENON_LLVM_DEFINITIONS NATIVE_COMMAND "${LLVM_DEFINITIONS}")
target_compile_options(tenonOptions INTERFACE ${TENON_LLVM_DEFINITIONS})
# Warnings are for developers. Looking for them takes 3% of the compiler's time.
if(CMAKE_COMPILE_WARNING_AS_ERROR)
  target_compile_options(tenonOptions INTERFACE -Wall -Wextra -Wpedantic)
  # Only GCC can leave out members, and the private names of the other files that are compiled in the same unit.
  target_compile_options(tenonOptions INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local>)
endif()
# The optimizer of GCC reports these inside library headers it has inlined.
target_compile_options(tenonOptions INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized -Wno-stringop-overflow
                       -Wno-stringop-overread -Wno-array-bounds>)
# A verifier should rather stop than give a wrong verdict, so a release keeps its assertions. The workbench goes without
# them, because it is one file that has to stay small.
if(NOT EMSCRIPTEN)
  target_compile_options(tenonOptions INTERFACE -UNDEBUG)
endif()
# A failed assertion names its file within the project, wherever that was built.
# ccache gives the compiler relative paths.
file(RELATIVE_PATH way_to_sources ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR}/lib)
string(REGEX REPLACE "lib$" "" way_to_sources ${way_to_sources})
target_compile_options(tenonOptions INTERFACE -fmacro-prefix-map=${PROJECT_SOURCE_DIR}/= -fmacro-prefix-map=${way_to_sources}=)
# By default GCC collects its garbage so often that this takes a tenth of its time.
target_compile_options(tenonOptions INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=786432>)
if(TENON_COVERAGE)
  target_compile_options(tenonOptions INTERFACE --coverage)
  target_link_options(tenonOptions INTERFACE --coverage)
endif()
# The programs and the shared library are linked from the same objects. The library exports none of their names, so the
# optimizer may rely on each definition, and it keeps only the functions that it can reach.
if(NOT EMSCRIPTEN)
  add_compile_options(-fPIC -fno-semantic-interposition -ffunction-sections -fdata-sections)
endif()
# Instrumentation is for everything that is compiled here, the generated parser included.
if(TENON_SANITIZE)
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
endif()
if(TENON_FUZZ)
  if(NOT CMAKE_CXX_COMPILER_ID MATCHES Clang)
    message(FATAL_ERROR "TENON_FUZZ needs clang: configure with -DCMAKE_C_COMPILER=clang -DCMAKE_CXX_COMPILER=clang++")
  endif()
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()

if(NOT EMSCRIPTEN)
  find_program(MPI_C_COMPILER mpicc)
endif()
if(MPI_C_COMPILER)
  find_package(MPI QUIET COMPONENTS C)
endif()

include(cmake/Libraries.cmake)
if(TENON_FILES_PER_UNIT)
  tenon_link_quickly()
endif()
add_subdirectory(lib)
if(EMSCRIPTEN)
  add_subdirectory(tools/web/module)
  return()
endif()
get_property(TENON_LIBRARIES GLOBAL PROPERTY TENON_LIBRARIES)
add_subdirectory(tools/tenon)
add_subdirectory(tools/tenon-opt)
if(MPI_FOUND)
  add_subdirectory(tools/tenon-mpi)
endif()
if(BUILD_TESTING)
  enable_testing()
  add_subdirectory(test)
endif()

# clang-tidy and clangd read single files, for which this build has no commands. These flags fit every file.
file(GENERATE OUTPUT compile_flags.txt CONTENT "-xc++
-std=c++23
-DTENON_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\"
-I${PROJECT_SOURCE_DIR}/include
-I${PROJECT_BINARY_DIR}/include
-I${PROJECT_SOURCE_DIR}/test/unit
-isystem$<JOIN:${LLVM_INCLUDE_DIRS};${CGRAPH_INCLUDE_DIR};${MPI_C_INCLUDE_DIRS};${PROJECT_BINARY_DIR}/dtl-headers;$<TARGET_PROPERTY:tenonGrammar,INTERFACE_INCLUDE_DIRECTORIES>;${PROJECT_BINARY_DIR}/lib/C/Read/generated,\n-isystem>
")

include(cmake/Packages.cmake)
