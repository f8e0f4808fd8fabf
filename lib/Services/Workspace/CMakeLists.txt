tenon_add_library(Workspace OPTIMIZE g
                  DEPENDS Support Sema Search Lower Runs Goals Review Saturation Counting Provers AssumeGuarantee
                          Contracts RelyGuarantee Parameterized Interface Selection Report)
