# What Dependencies.cmake finds on a system, this file compiles to WebAssembly, from the sources that Debian has.
# The archives are downloaded into TENON_DOWNLOADS, unless they are there already.

set(TENON_DOWNLOADS ${PROJECT_BINARY_DIR}/downloads CACHE PATH "Where the archives of the dependencies are kept")
set(sources ${PROJECT_BINARY_DIR}/dependencies)

find_program(ANTLR4_TOOL antlr4 REQUIRED DOC "ANTLR's tool, in a version before 4.10")
set(TENON_ANTLR ${ANTLR4_TOOL})
add_compile_options(-fwasm-exceptions) # ANTLR reports syntax errors by exceptions.
add_link_options(-fwasm-exceptions)

# Unpacks the archive `path` of Debian's pool into ${sources}/`folder`, once. Further arguments are patterns of the only
# members that are wanted.
function(tenon_unpack folder path sha256)
  cmake_path(GET path FILENAME name)
  set(archive ${TENON_DOWNLOADS}/${name})
  set(stamp ${sources}/${folder}/${sha256})
  if(EXISTS ${stamp})
    return()
  endif()
  string(REPLACE + %2b path ${path})
  # Debian moves the files of a release to the second server when its support has ended.
  foreach(server deb.debian.org archive.debian.org "")
    if(EXISTS ${archive})
      file(SHA256 ${archive} found)
      if(found STREQUAL sha256)
        break()
      endif()
    endif()
    if(NOT server)
      message(FATAL_ERROR "${name} could not be downloaded from Debian (${status}). Put it into ${TENON_DOWNLOADS}.")
    endif()
    file(DOWNLOAD http://${server}/debian/pool/main/${path} ${archive} STATUS status INACTIVITY_TIMEOUT 60)
  endforeach()
  file(ARCHIVE_EXTRACT INPUT ${archive} DESTINATION ${sources}/${folder} PATTERNS ${ARGN})
  file(TOUCH ${stamp})
endfunction()

# Mends a place in the sources that today's Clang does not accept.
function(tenon_replace file old new)
  file(READ ${file} before)
  string(REPLACE "${old}" "${new}" after "${before}")
  if(NOT after STREQUAL before)
    file(WRITE ${file} "${after}")
  endif()
endfunction()

# Defines tenon::`name` from the SOURCES, with the folders of its HEADERS.
function(tenon_add_dependency name)
  cmake_parse_arguments(ARG "" "" "SOURCES;HEADERS" ${ARGN})
  add_library(${name} STATIC ${ARG_SOURCES})
  add_library(tenon::${name} ALIAS ${name})
  target_include_directories(${name} SYSTEM PUBLIC ${ARG_HEADERS})
  target_compile_options(${name} PRIVATE -w -O1)
  set_target_properties(${name} PROPERTIES CXX_STANDARD 17 CXX_EXTENSIONS ON)
endfunction()

# LLVM's own build would take longer to configure than the few files of Support take to compile.
function(tenon_add_llvm)
  set(root ${sources}/llvm/llvm-toolchain-22_22.1.8/llvm)
  tenon_unpack(llvm l/llvm-toolchain-22/llvm-toolchain-22_22.1.8.orig.tar.xz
               b49b9277aef97616320b2da259e1f8174c65b0ce2fbe2e8629644a97693402fe
               */llvm/lib/Support */llvm/include/llvm-c */llvm/include/llvm/ADT */llvm/include/llvm/Config
               */llvm/include/llvm/Demangle */llvm/include/llvm/Support */llvm/include/llvm/TargetParser)
  foreach(feature LLVM_ON_UNIX LLVM_HAS_ATOMICS LLVM_UNREACHABLE_OPTIMIZE HAVE_DLOPEN HAVE_FUTIMENS HAVE_GETPAGESIZE
                  HAVE_ISATTY HAVE_PREAD HAVE_STRERROR_R HAVE_SYSEXITS_H HAVE_SYS_MMAN_H HAVE_UNISTD_H
                  HAVE_STRUCT_STAT_ST_MTIM_TV_NSEC)
    set(${feature} 1)
  endforeach()
  set(LLVM_VERSION_MAJOR 22)
  set(LLVM_VERSION_MINOR 1)
  set(LLVM_VERSION_PATCH 8)
  set(PACKAGE_NAME LLVM)
  set(PACKAGE_VERSION 22.1.8)
  foreach(header config llvm-config abi-breaking)
    configure_file(${root}/include/llvm/Config/${header}.h.cmake ${root}/include/llvm/Config/${header}.h)
  endforeach()
  # These are the files that Tenon needs. The linker names what is missing when it comes to need another.
  set(files
      ABIBreak Allocator APFloat APInt APSInt Chrono CommandLine ConvertUTF ConvertUTFWrapper Debug DynamicAPInt Errno Error
      ErrorHandling FormatVariadic IntEqClasses JSON LEB128 Locale ManagedStatic MemAlloc MemoryBuffer
      NativeFormatting Path Process Program raw_ostream Regex SHA256 Signals SlowDynamicAPInt SmallPtrSet SmallVector SourceMgr
      StringExtras StringMap StringRef StringSaver Twine Unicode WithColor xxhash)
  list(TRANSFORM files APPEND .cpp)
  list(APPEND files regcomp.c regerror.c regexec.c regfree.c regstrlcpy.c)
  list(TRANSFORM files PREPEND ${root}/lib/Support/)
  tenon_add_dependency(llvm SOURCES ${files} HEADERS ${root}/include)
  tenon_add_dependency(llvmLsp SOURCES ${root}/lib/Support/LSP/Protocol.cpp HEADERS ${root}/include)
  target_link_libraries(llvmLsp PUBLIC llvm)
  set(LLVM_INCLUDE_DIRS ${root}/include PARENT_SCOPE)
endfunction()
tenon_add_llvm()

set(ANTLR4_INCLUDE_DIR ${sources}/antlr/runtime/src)
tenon_unpack(antlr a/antlr4-cpp-runtime/antlr4-cpp-runtime_4.9+dfsg.orig.tar.xz
             ef6e4798657432fa985bef30a0044e499e96b26017b5d863e072f438feaa2ab4)
foreach(file ATN.h ATN.cpp)
  tenon_replace(${ANTLR4_INCLUDE_DIR}/atn/${file} "= (ATN &other)" "= (const ATN &other)")
endforeach()
file(GLOB_RECURSE files ${ANTLR4_INCLUDE_DIR}/*.cpp)
tenon_add_dependency(antlr4 SOURCES ${files} HEADERS ${ANTLR4_INCLUDE_DIR})
set_target_properties(antlr4 PROPERTIES CXX_STANDARD 14 UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)

set(root ${sources}/minisat/minisat2-2.2.1)
tenon_unpack(minisat m/minisat2/minisat2_2.2.1.orig.tar.gz
             e54afa3c192c1753bc8075c0c7e126d5c495d9066e3f90a2588091149ac9ca40)
tenon_replace(${root}/minisat/core/SolverTypes.h "mkLit(Var var, bool sign = false)" "mkLit(Var var, bool sign)")
tenon_replace(${root}/minisat/core/SolverTypes.h "mkLit     (Var var, bool sign)" "mkLit     (Var var, bool sign = false)")
# Its headers name zlib's functions for a reader of files that Tenon does not use.
file(CONFIGURE OUTPUT ${root}/zlib.h CONTENT "typedef void *gzFile;\nint gzread(gzFile, void *, unsigned);\n")
tenon_add_dependency(minisat SOURCES ${root}/minisat/core/Solver.cc HEADERS ${root})
target_compile_options(minisat PRIVATE -O2 -Wno-reserved-user-defined-literal)

set(root ${sources}/utf8proc/utf8proc-2.8.0)
tenon_unpack(utf8proc u/utf8proc/utf8proc_2.8.0.orig.tar.gz
             a0a60a79fe6f6d54e7d411facbfcc867a6e198608f2cd992490e46f04b1bcecc)
tenon_add_dependency(utf8proc SOURCES ${root}/utf8proc.c HEADERS ${root})

# Of Graphviz, only the parser is needed, with its containers. Its sources are in the C of 1999.
function(tenon_add_cgraph)
  set(root ${sources}/graphviz/graphviz-2.42.2/lib)
  tenon_unpack(graphviz g/graphviz/graphviz_2.42.2.orig.tar.bz2
               1daed697d9cdd7fac3b320336fa98dd3518dd211769301dc716869fc3d5409b1 */lib/cdt */lib/cgraph)
  find_package(BISON REQUIRED)
  find_package(FLEX REQUIRED)
  bison_target(dot ${root}/cgraph/grammar.y ${root}/cgraph/grammar.c DEFINES_FILE ${root}/cgraph/grammar.h OPTIONS -Wnone)
  flex_target(dotTokens ${root}/cgraph/scan.l ${root}/cgraph/scan.c OPTIONS -i)
  add_flex_bison_dependency(dotTokens dot)
  file(CONFIGURE OUTPUT ${root}/config.h
       CONTENT "#define HAVE_STRCASECMP 1\n#define HAVE_UNISTD_H 1\n#define PACKAGE_VERSION \"2.42.2\"\n")
  set(files agerror agxbuf apply attr edge flatten grammar graph id imap io mem node obj pend rec refstr scan subg utils
            write)
  list(TRANSFORM files REPLACE .+ ${root}/cgraph/\\0.c)
  file(GLOB containers ${root}/cdt/*.c)
  tenon_add_dependency(cgraph SOURCES ${files} ${containers} HEADERS ${root}/cgraph ${root}/cdt)
  target_include_directories(cgraph PRIVATE ${root})
  target_compile_definitions(cgraph PRIVATE yylex=aaglex) # Its headers declare the scanner under this name.
  set_target_properties(cgraph PROPERTIES C_STANDARD 99 C_EXTENSIONS ON)
endfunction()
tenon_add_cgraph()

include(${CMAKE_CURRENT_LIST_DIR}/Dtl.cmake)
if(NOT TARGET tenon::dtl)
  file(WRITE ${PROJECT_BINARY_DIR}/missing-packages.txt "libdtl-dev\n") # `./dev` installs what this file lists.
  message(FATAL_ERROR "Tenon needs the headers of dtl (DTL_INCLUDE_DIR). On Debian:\n  apt-get install libdtl-dev")
endif()

# Only the full host links these, and it is not built here.
add_library(tenon::z3 INTERFACE IMPORTED)
add_library(Threads::Threads INTERFACE IMPORTED)
