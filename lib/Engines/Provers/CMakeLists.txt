tenon_add_library(Provers OPTIMIZE 1 DEPENDS Support Program CompiledSteps Solver Goals)
