tenon_add_library(Code OPTIMIZE 1 DEPENDS Support Types)
