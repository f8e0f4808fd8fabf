tenon_add_library(AssumeGuarantee OPTIMIZE 1
                  DEPENDS Support Sema Lts Formats Search Program Solver Lower Certify Goals Provers Learn)
