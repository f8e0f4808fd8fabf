tenon_add_library(CThreads OPTIMIZE 2 DEPENDS Support Program Runs Goals CRead CRun)
