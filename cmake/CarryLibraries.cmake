# CPack runs this on the files that it is about to pack. It adds to an archive the shared libraries that a bare system
# lacks. A Debian package depends on their packages instead.
if(CPACK_GENERATOR STREQUAL "DEB")
  return()
endif()

set(prefix ${CPACK_TEMPORARY_DIRECTORY})
file(MAKE_DIRECTORY ${prefix}/${CPACK_TENON_CARRIED})
file(GLOB programs ${prefix}/bin/*)
file(GLOB libraries ${prefix}/${CPACK_TENON_CARRIED}/../libtenon.so)
# Each of these has its text in licenses/. The C and C++ libraries have to be those of the system that runs Tenon.
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${programs} LIBRARIES ${libraries} RESOLVED_DEPENDENCIES_VAR needed
     PRE_INCLUDE_REGEXES "^lib(z3|antlr4-runtime|minisat|z[.]|utf8proc|cgraph|cdt|iconv|re2|absl_|asmjit|LLVM)"
                         "^lib(bz2|lzma|zstd|nettle|crypto)[.]" PRE_EXCLUDE_REGEXES .)
foreach(library IN LISTS needed)
  cmake_path(GET library FILENAME name)
  file(COPY_FILE ${library} ${prefix}/${CPACK_TENON_CARRIED}/${name})
endforeach()
