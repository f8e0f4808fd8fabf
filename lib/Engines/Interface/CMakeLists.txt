tenon_add_library(Interface OPTIMIZE 1
                  DEPENDS Support Sema Lts Formats Program Solver CompiledSteps Lower Runs Goals Provers Learn)
