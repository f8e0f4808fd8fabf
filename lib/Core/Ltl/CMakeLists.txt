tenon_add_library(Ltl OPTIMIZE 1 DEPENDS Support Formulas Lts)
