tenon_add_library(Interface OPTIMIZE 1 DEPENDS Support Sema Lts Program Lower Logic Check Symbolic Learn)
