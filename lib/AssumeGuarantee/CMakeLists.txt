tenon_add_library(AssumeGuarantee OPTIMIZE 2 DEPENDS Support Lts Sema Lower Logic Check Symbolic Learn)
