tenon_add_library(Runs OPTIMIZE 1 DEPENDS Support Sema Search Program CompiledSteps Ltl Solver Lower)
