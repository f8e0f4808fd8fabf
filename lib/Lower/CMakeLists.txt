tenon_add_library(Lower OPTIMIZE 1 DEPENDS Support Sema Lts Formats Search Program CompiledSteps Ltl Control Solver)
