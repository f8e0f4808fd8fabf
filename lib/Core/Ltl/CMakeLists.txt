tenon_add_library(Ltl OPTIMIZE 1 DEPENDS Support Sema Lts)
