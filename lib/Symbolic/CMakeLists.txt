tenon_add_library(Symbolic OPTIMIZE 2 DEPENDS Support Search Program Lower Explore Logic Check)
