tenon_add_library(Review OPTIMIZE 1 DEPENDS Support Sema Lts Search Program Ltl Lower Runs Certify Goals)
