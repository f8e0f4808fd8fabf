tenon_add_library(Review OPTIMIZE 1 DEPENDS Support Syntax Formulas Sema Lts Search Program Ltl Lower Runs Certify Goals)
