tenon_add_library(Lower SUBFOLDERS OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION}
                  DEPENDS Support Sema Lts Formats Search Program CompiledSteps Ltl Control Solver)
