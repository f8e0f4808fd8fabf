tenon_add_library(Symbolic OPTIMIZE 1 DEPENDS Support Search Program Lower Explore Logic Check)
