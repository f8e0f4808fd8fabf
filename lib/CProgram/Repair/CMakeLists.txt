tenon_add_library(CRepair OPTIMIZE 1 DEPENDS Support Logic Edit Repair CRead CRun)
