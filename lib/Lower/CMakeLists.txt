tenon_add_library(Lower OPTIMIZE 2 DEPENDS Support Sema Lts Formats Search Program CompiledSteps Ltl Control)
