tenon_add_library(Contracts OPTIMIZE g
                  DEPENDS Support Sema Lts Formats Search Program Ltl Lower Runs Certify Goals AssumeGuarantee)
