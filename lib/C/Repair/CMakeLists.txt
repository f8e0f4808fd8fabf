tenon_add_library(CRepair OPTIMIZE 1 DEPENDS Support Solver Edits Selection CRead CRun)
