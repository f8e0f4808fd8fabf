tenon_add_library(TraceRemoval OPTIMIZE 1 DEPENDS Support Sema Program Solver Provers AssumeGuarantee Edits)
