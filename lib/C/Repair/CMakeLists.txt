tenon_add_library(CRepair OPTIMIZE g DEPENDS Support Solver Edits Selection CRead CRun)
