tenon_add_library(Edits OPTIMIZE g DEPENDS Support Syntax Sema)
target_link_libraries(tenonEdits PRIVATE tenon::dtl)
