tenon_add_library(Program OPTIMIZE 2 DEPENDS Support Sema Lts Formats)
