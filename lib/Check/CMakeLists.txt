tenon_add_library(Check OPTIMIZE 1 DEPENDS Support Lts Search Control Sema Program Lower Explore Certify Reference)
