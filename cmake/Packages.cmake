# What an installation has beside the programs and the library, and how `./dev package` packs it.

# The texts of an installation are those of the repository.
install(FILES README.md TYPE DOC)
install(FILES LICENSE TYPE DOC RENAME copyright)
install(DIRECTORY docs examples licenses TYPE DOC)
install(FILES lib/Services/View/vendor/LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR}/licenses RENAME wasm-graphviz.txt)
install(FILES lib/Services/View/vendor/LICENSE.graphviz DESTINATION ${CMAKE_INSTALL_DOCDIR}/licenses RENAME graphviz.txt)

# It stands beside TenonConfig.cmake, which includes it. Unlike that file, it is there without the library, too.
install(FILES cmake/TenonCheck.cmake DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/Tenon COMPONENT library)

# This target builds all that is installed, and not the tests.
add_custom_target(tenon-installed)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)

# An archive carries libraries in a folder of their own, so that they hide none of the system's from other programs.
# Each file looks there first, and then where its libraries were when it was linked. It has these paths from the start,
# because CMake would otherwise reserve room for them with empty ones, which stand for the current folder.
set(CPACK_TENON_CARRIED ${CMAKE_INSTALL_LIBDIR}/tenon)
file(RELATIVE_PATH carried ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR}/tenon)
foreach(target tenon tenon-opt tenon-mpi tenonApi)
  if(TARGET ${target})
    get_target_property(type ${target} TYPE)
    set_target_properties(${target} PROPERTIES BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH_USE_LINK_PATH ON
                          INSTALL_RPATH $ORIGIN/$<IF:$<STREQUAL:${type},EXECUTABLE>,${carried},tenon>)
    if(NOT target STREQUAL tenon-mpi)
      add_dependencies(tenon-installed ${target})
    endif()
  endif()
endforeach()

set(CPACK_PACKAGE_NAME tenon)
set(CPACK_PACKAGE_VENDOR "the Tenon developers")
set(CPACK_PACKAGE_CONTACT "the Tenon developers <tenon@localhost>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Compiler of models of concurrent systems to verdicts and repairs")
set(CPACK_PACKAGE_DESCRIPTION
    "Reads FSP and components with data, checks deadlock, safety, progress and temporal formulas, proves properties with
learned assumptions, synthesizes interfaces, and repairs models and C programs as edits of their source.")
set(CPACK_RESOURCE_FILE_LICENSE ${PROJECT_SOURCE_DIR}/LICENSE)
set(CPACK_STRIP_FILES ON)
set(CPACK_GENERATOR TGZ DEB)
string(TOLOWER ${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR} CPACK_SYSTEM_NAME)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/CarryLibraries.cmake)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_SUGGESTS clang)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
include(CPack)
