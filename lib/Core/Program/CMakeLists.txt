tenon_add_library(Program OPTIMIZE 1 DEPENDS Support Sema Lts Formats)
