tenon_add_library(Ltl OPTIMIZE 2 DEPENDS Support Sema Lts)
