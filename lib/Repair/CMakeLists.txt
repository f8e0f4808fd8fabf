tenon_add_library(Repair OPTIMIZE 1 DEPENDS Support Syntax Lts Sema Program Lower Certify Logic Check Symbolic Learn AssumeGuarantee Behavior Edit)
