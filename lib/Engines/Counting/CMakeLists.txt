tenon_add_library(Counting OPTIMIZE 1 DEPENDS Support Lts Search Program Solver Goals)
