tenon_add_library(Symbolic OPTIMIZE 2 DEPENDS Support Program Lower Explore Logic Check)
