tenon_add_library(CThreads OPTIMIZE 3 DEPENDS Support Program Runs Goals Judge CRead CMachine CRun
                  COLD PlaceNames ProgramGraph ProgramStatements StatementCoverage StepRecorder
                       ThreadCheck ThreadRuns TraceRecorder)
