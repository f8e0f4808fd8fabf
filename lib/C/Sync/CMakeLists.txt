tenon_add_library(CSync OPTIMIZE g DEPENDS Support Goals Edits Judge Selection CRead CMachine CProject CRun CThreads CCheck
                  CRepair)
