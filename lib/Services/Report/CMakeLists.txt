tenon_add_library(Report OPTIMIZE g DEPENDS Support Lts Runs Goals Edits Selection)
target_link_libraries(tenonReport PRIVATE tenon::llvmLsp)

# SARIF describes each warning as the table of the manual does, but without its links; see SarifReport.cpp.
cmake_path(SET warnings NORMALIZE ${CMAKE_CURRENT_SOURCE_DIR}/../../../docs/warnings.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${warnings})
file(READ ${warnings} meanings)
string(REGEX REPLACE "^.*\n## All warnings\n[^`]*\n\\| `" "| `" meanings "${meanings}")
string(REGEX REPLACE "\\[([^]\n]*)\\]\\([^)\n]*\\)" "\\1" meanings "${meanings}")
string(REGEX REPLACE "\\| `([a-z-]+)` \\| ([^\n]*) \\|\n" "{\"\\1\", R\"row(\\2)row\"},\n" meanings "${meanings}")
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/include/tenon/Config/WarningMeanings.inc CONTENT "@meanings@" @ONLY)
