tenon_add_library(Views OPTIMIZE 2 DEPENDS Support Program CompiledSteps)
