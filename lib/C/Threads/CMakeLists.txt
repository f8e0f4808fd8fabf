tenon_add_library(CThreads OPTIMIZE 2 DEPENDS Support Program Runs Goals CRead CMachine CRun
                  COLD StatementCoverage ThreadCheck ThreadRuns TraceRecorder)
