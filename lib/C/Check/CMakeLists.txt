tenon_add_library(CCheck OPTIMIZE g DEPENDS Support Goals CRead CRun CProve CThreads)
