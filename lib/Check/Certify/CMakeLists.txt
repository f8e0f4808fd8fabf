tenon_add_library(Certify OPTIMIZE 1 DEPENDS Support Sema Lts Search CompiledSteps)
