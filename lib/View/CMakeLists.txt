tenon_add_library(View OPTIMIZE g DEPENDS Support Syntax Sema Lts Program Lower Check Interface Repair Emit CProgram Ask)
# The files of the page become part of the library; see Assets.cpp.
target_compile_definitions(tenonView PRIVATE TENON_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
file(GLOB assets CONFIGURE_DEPENDS page/* vendor/*.js)
set_source_files_properties(Assets.cpp PROPERTIES OBJECT_DEPENDS "${assets}" SKIP_UNITY_BUILD_INCLUSION ON)
