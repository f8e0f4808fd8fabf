tenon_add_library(CRun OPTIMIZE 2 DEPENDS Support Program Solver Goals CRead)
