tenon_add_library(CRun OPTIMIZE 1 DEPENDS Support Program Solver Goals CRead CMachine)
