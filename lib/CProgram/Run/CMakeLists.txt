tenon_add_library(CRun OPTIMIZE 2 DEPENDS Support Program Logic Check CRead)
