# Compiles through ccache if it is installed, with settings under which all clones of the project share their results.
find_program(CCACHE_PROGRAM ccache)
if(NOT CCACHE_PROGRAM)
  return()
endif()

# ccache knows GCC only by its name. If that is a script called c++, each clone would precompile the headers anew, and
# then compile everything else.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set(compiler_type CCACHE_COMPILERTYPE=gcc)
endif()

# Paths within the clone count as relative ones. Files that were just checked out or generated are cached, too, and so
# are those that use a precompiled header.
set(TENON_CCACHE env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_COMPILERCHECK=content ${compiler_type}
    CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
    sh ${CMAKE_CURRENT_LIST_DIR}/cached-compile.sh ${CCACHE_PROGRAM})
set(CMAKE_CXX_COMPILER_LAUNCHER ${TENON_CCACHE})
set(CMAKE_C_COMPILER_LAUNCHER ${TENON_CCACHE})
