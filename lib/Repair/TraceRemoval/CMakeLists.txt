tenon_add_library(TraceRemoval OPTIMIZE 1
                  DEPENDS Support Sema Lts Formats Program Solver Lower Goals Provers AssumeGuarantee Edits)
