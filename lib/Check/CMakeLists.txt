tenon_add_library(Check OPTIMIZE 2 DEPENDS Support Lts Search Control Sema Program Lower Explore Certify)
