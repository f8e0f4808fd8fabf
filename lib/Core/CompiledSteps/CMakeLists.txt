tenon_add_library(CompiledSteps OPTIMIZE 2 DEPENDS Support Search Program)
