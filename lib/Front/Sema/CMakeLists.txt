tenon_add_library(Sema OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION} DEPENDS Support Types Formulas Code Passes Syntax)

# The files that `include <name>` reads become part of the program; see Frontend.cpp.
file(GLOB library_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/lib/Front/Library/*.fsp)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${library_files})
set(library_entries "")
foreach(path IN LISTS library_files)
  get_filename_component(name ${path} NAME_WE)
  file(READ ${path} text)
  string(APPEND library_entries "{\"${name}\", R\"fsp(${text})fsp\"},\n")
endforeach()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/include/tenon/Config/Library.inc CONTENT "@library_entries@" @ONLY)
install(FILES ${library_files} DESTINATION share/tenon/library)
