tenon_add_library(Runs OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION} DEPENDS Support Sema Search Program CompiledSteps Ltl Solver Lower)
