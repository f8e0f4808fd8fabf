tenon_add_library(TraceRemoval OPTIMIZE g
                  DEPENDS Support Sema Lts Formats Program Solver Lower Goals Provers AssumeGuarantee Edits)
