tenon_add_library(Reference OPTIMIZE 1 DEPENDS Support Syntax)
