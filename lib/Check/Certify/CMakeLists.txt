tenon_add_library(Certify OPTIMIZE 2 DEPENDS Support Sema Lts Search CompiledSteps)
