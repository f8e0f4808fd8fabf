tenon_add_library(CThreads OPTIMIZE 3 DEPENDS Support Program Runs Goals CRead CMachine CRun
                  COLD StatementCoverage ThreadCheck ThreadRuns TraceRecorder)
