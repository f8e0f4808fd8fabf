tenon_add_library(Saturation OPTIMIZE 2 DEPENDS Support Lts Search Program CompiledSteps Lower Certify Goals)
