tenon_add_library(Workspace OPTIMIZE 1
                  DEPENDS Support Sema Search Lower Runs Goals Review Saturation Provers AssumeGuarantee Interface
                          Selection Report)
