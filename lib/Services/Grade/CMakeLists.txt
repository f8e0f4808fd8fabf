tenon_add_library(Grade OPTIMIZE g
                  DEPENDS Support Syntax Sema Lts Formats Search Ltl Program Lower Runs Goals Edits Selection Report)
target_link_libraries(tenonGrade PRIVATE tenon::libarchive)
