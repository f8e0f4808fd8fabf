tenon_add_library(Goals OPTIMIZE 1
                  DEPENDS Support Syntax Sema Lts Formats Search Program CompiledSteps Ltl Lower Runs Certify Reference)
