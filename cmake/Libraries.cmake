# The functions with which the folders of lib and tools add their targets.

# Optimizing takes most of the time of the first build, so each target says how much of it pays: 2 where searches
# spend their time, 1 for other code that runs for each state or each version of a model, and g for the rest, which
# reads, prints or waits for a solver. The machine for C has 3, since each of its instructions calls many small
# functions. docs/benchmarks.md says what each group of flags saves.
function(tenon_optimize target level)
  set(savings)
  if(EMSCRIPTEN AND level GREATER 2)
    set(level 2) # The page has to stay small.
  endif()
  if(TENON_OPTIMIZE_ALL)
    if(NOT level GREATER 2)
      set(level 2)
    endif()
  elseif(level GREATER 1)
    # The processor orders instructions by itself, and the other passes only make the code smaller.
    list(APPEND savings -fno-schedule-insns2 -fno-ipa-icf -fno-tree-tail-merge -fno-crossjumping)
  else()
    # Inlining. Nearly all members of the standard containers are inline. GCC would copy them into each caller and
    # optimize them there again.
    list(APPEND savings --param=max-inline-insns-single=8 -fno-inline-functions-called-once)
    # Aliases and dead stores.
    list(APPEND savings -fno-tree-pta -fno-ipa-modref -fno-lifetime-dse -fno-tree-dse -fno-dse)
    # Arithmetic and branches.
    list(APPEND savings -fno-tree-dominator-opts -fno-thread-jumps -fno-tree-bit-ccp -fno-tree-slsr -fno-tree-reassoc
         -fno-tree-sink -fno-tree-copy-prop -fno-ssa-backprop -fno-ssa-phiopt -fno-tree-phiprop -fno-tree-builtin-call-dce)
    # Loops.
    list(APPEND savings -fno-tree-loop-optimize -fno-ivopts -fno-move-loop-invariants -fno-tree-ch)
    # Instructions and registers.
    list(APPEND savings -fno-forward-propagate -fno-shrink-wrap -fno-cprop-registers -fno-if-conversion -fno-if-conversion2
         -fno-compare-elim -fno-combine-stack-adjustments -fno-dce -fno-ira-share-spill-slots -fira-region=one)
  endif()
  if(EMSCRIPTEN AND level STREQUAL g)
    set(level z) # The page has to stay small.
  endif()
  target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O${level}>)
  target_compile_options(${target} PRIVATE "$<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>:${savings}>")
endfunction()

# Repair translates and runs thousands of versions of a model, and certifies one, so the libraries that do this count as
# searches. In the browser they do not, because the page has to stay small.
set(TENON_LEVEL_OF_TRANSLATION 2)
if(EMSCRIPTEN)
  set(TENON_LEVEL_OF_TRANSLATION 1)
endif()

# Links the later targets of the current folder and its subfolders with LLD, if that is installed. The default linker
# would take most of the time after a small change, and minutes for the programs of the tests.
function(tenon_link_quickly)
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=lld TENON_HAS_LLD)
  if(TENON_HAS_LLD)
    add_link_options(-fuse-ld=lld)
  endif()
endfunction()

# A program with its own copy of the C++ library runs on systems whose copy is older. It also starts sooner, because
# most of a start goes into relocating and binding.
function(tenon_link_runtime_statically target)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT TENON_SANITIZE)
    target_link_options(${target} PRIVATE -static-libstdc++ -static-libgcc -no-pie)
  endif()
endfunction()

# Adds a target that only precompiles the headers that nearly every library includes, and those that are given. GCC
# keeps settings of its optimizer in the result, so it fits only targets with a similar level.
function(tenon_add_precompiled_headers name level)
  file(CONFIGURE OUTPUT ${name}.cpp CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
  target_link_libraries(${name} PRIVATE tenonOptions)
  tenon_optimize(${name} ${level})
  target_precompile_headers(${name} PRIVATE <any> <atomic> <chrono> <deque> <map> <mutex> <set> <variant>
                            <llvm/ADT/BitVector.h> <llvm/ADT/DenseSet.h> <llvm/ADT/DynamicAPInt.h> <llvm/ADT/MapVector.h>
                            <llvm/ADT/StringExtras.h> <llvm/ADT/StringSet.h> <llvm/Support/Error.h>
                            <llvm/Support/FormatVariadic.h> <llvm/Support/SourceMgr.h> ${ARGN})
endfunction()
tenon_add_precompiled_headers(tenonHeadersOfSearches 2)
tenon_add_precompiled_headers(tenonCommonHeaders 1)
set(TENON_HEADERS_OF_GOALS <llvm/ADT/SetVector.h> <llvm/Support/JSON.h> <tenon/Check/Goals/Checker.h>
                           <tenon/Front/Sema/Frontend.h> <tenon/Lower/ProgramLowering.h>)
tenon_add_precompiled_headers(tenonHeadersOfGoals 1 ${TENON_HEADERS_OF_GOALS})

# Sets the level of optimization of a target, and gives it the precompiled headers that fit. USES_GOALS says that it
# includes the headers of that library anyway.
function(tenon_compile_at target level)
  cmake_parse_arguments(ARG USES_GOALS "" "" ${ARGN})
  tenon_optimize(${target} ${level})
  if(EMSCRIPTEN)
    # Clang's precompiled headers hold absolute paths and dates, so no other clone could use the cached results.
  elseif(level GREATER 1)
    target_precompile_headers(${target} REUSE_FROM tenonHeadersOfSearches)
  elseif(ARG_USES_GOALS)
    target_precompile_headers(${target} REUSE_FROM tenonHeadersOfGoals)
  else()
    target_precompile_headers(${target} REUSE_FROM tenonCommonHeaders)
  endif()
endfunction()

# The sources of a target are compiled as one unit, so that headers are parsed and templates instantiated once. Private
# names therefore have to differ within a folder.
function(tenon_compile_together target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${TENON_FILES_PER_UNIT})
endfunction()

# Says which libraries the one in the current folder uses. They have to be added before it, so the order of the groups
# holds. The build fails if a file includes a header of a library that is not among them or their dependencies.
function(tenon_use_libraries target scope)
  cmake_path(RELATIVE_PATH CMAKE_CURRENT_SOURCE_DIR BASE_DIRECTORY ${PROJECT_SOURCE_DIR}/lib OUTPUT_VARIABLE folder)
  set(usable ${folder})
  foreach(dependency ${ARGN})
    if(NOT TARGET tenon${dependency})
      message(FATAL_ERROR "${folder} cannot use ${dependency}: no such library comes before it in lib/CMakeLists.txt")
    endif()
    target_link_libraries(${target} ${scope} tenon${dependency})
    get_target_property(inherited tenon${dependency} TENON_USABLE_FOLDERS)
    list(APPEND usable ${inherited})
  endforeach()
  list(REMOVE_DUPLICATES usable)
  set_target_properties(${target} PROPERTIES TENON_USABLE_FOLDERS "${usable}")

  set(headers ${PROJECT_SOURCE_DIR}/include/tenon/${folder})
  file(GLOB_RECURSE files CONFIGURE_DEPENDS *.cpp *.h ${headers}/*.h)
  set(script ${PROJECT_SOURCE_DIR}/cmake/CheckIncludes.cmake)
  add_custom_command(OUTPUT includes.checked DEPENDS ${files} ${script} COMMENT "Checking what ${folder} includes" VERBATIM
                     COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DFOLDER=${folder} "-DUSABLE=${usable}" -P ${script}
                     COMMAND ${CMAKE_COMMAND} -E touch includes.checked)
  # As a source of the library, the check would wait until all its dependencies are compiled, and leave cores idle.
  add_custom_target(${target}Includes DEPENDS includes.checked)
  add_dependencies(${target} ${target}Includes)
endfunction()

# Compiles the sources of a library that are named, without .cpp, as a second unit at level 1.
function(tenon_compile_cold target)
  list(TRANSFORM ARGN REPLACE .+ ${CMAKE_CURRENT_SOURCE_DIR}/\\0.cpp OUTPUT_VARIABLE cold)
  add_library(${target}Cold OBJECT ${cold})
  target_link_libraries(${target}Cold PRIVATE tenonOptions)
  target_include_directories(${target}Cold PRIVATE $<TARGET_PROPERTY:${target},INCLUDE_DIRECTORIES>)
  tenon_compile_together(${target}Cold)
  tenon_compile_at(${target}Cold 1)
  get_target_property(sources ${target} SOURCES)
  list(REMOVE_ITEM sources ${cold})
  set_property(TARGET ${target} PROPERTY SOURCES ${sources} $<TARGET_OBJECTS:${target}Cold>)
endfunction()

# Adds the library tenonNAME of the current folder, whose public headers are in the same folder under include/tenon.
# Programs get all libraries as TENON_LIBRARIES, except those that stand APART. In a library of level 2, the COLD sources
# only prepare a search or print, and are optimized less. The sources of a FOLDER replace those of the current one.
# With SUBFOLDERS, the sources in all folders below belong to the library too.
function(tenon_add_library name)
  cmake_parse_arguments(ARG "APART;SUBFOLDERS" "OPTIMIZE;FOLDER" "DEPENDS;COLD" ${ARGN})
  cmake_path(APPEND CMAKE_CURRENT_SOURCE_DIR ${ARG_FOLDER} *.cpp OUTPUT_VARIABLE pattern)
  if(ARG_SUBFOLDERS)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${pattern})
  else()
    file(GLOB sources CONFIGURE_DEPENDS ${pattern})
  endif()
  add_library(tenon${name} STATIC ${sources})
  target_link_libraries(tenon${name} PUBLIC tenonOptions)
  tenon_use_libraries(tenon${name} PUBLIC ${ARG_DEPENDS})
  tenon_compile_together(tenon${name})
  if(ARG_COLD AND NOT EMSCRIPTEN) # Without precompiled headers, a second unit costs more than it saves.
    tenon_compile_cold(tenon${name} ${ARG_COLD})
  endif()
  get_target_property(usable tenon${name} TENON_USABLE_FOLDERS)
  if(Check/Goals IN_LIST usable)
    tenon_compile_at(tenon${name} ${ARG_OPTIMIZE} USES_GOALS)
  else()
    tenon_compile_at(tenon${name} ${ARG_OPTIMIZE})
  endif()
  if(NOT ARG_APART)
    set_property(GLOBAL APPEND PROPERTY TENON_LIBRARIES tenon${name})
    if(ARG_OPTIMIZE GREATER 1)
      set_property(GLOBAL APPEND PROPERTY TENON_OBJECTS_OF_SEARCHES $<TARGET_OBJECTS:tenon${name}>)
    endif()
  endif()
endfunction()

# What the libraries leave open, a program supplies by linking one host. This adds the sources in `folder` to
# `host`. They are linked as objects, so they and the libraries can call each other.
add_library(tenonFullHost INTERFACE)  # Linux and Z3
add_library(tenonPlainHost INTERFACE) # No processes, threads, signals or SMT solver
function(tenon_add_to_host host name folder)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  add_library(tenon${name} OBJECT EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(tenon${name} PUBLIC tenonOptions ${ARGN})
  tenon_compile_together(tenon${name})
  tenon_compile_at(tenon${name} 1)
  target_link_libraries(${host} INTERFACE tenon${name} $<TARGET_OBJECTS:tenon${name}>)
endfunction()
