tenon_add_library(CSync OPTIMIZE g DEPENDS Support Goals Edits Selection CRead CMachine CRun CThreads CRepair)
