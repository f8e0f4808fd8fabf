tenon_add_library(Edits OPTIMIZE 1 DEPENDS Support Syntax)
