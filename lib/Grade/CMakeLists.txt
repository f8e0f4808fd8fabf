tenon_add_library(Grade OPTIMIZE g DEPENDS Support Syntax Sema Lts Lower Check Behavior Edit Repair Emit)
target_link_libraries(tenonGrade PRIVATE tenon::libz)
