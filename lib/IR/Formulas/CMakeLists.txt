tenon_add_library(Formulas OPTIMIZE 1 DEPENDS Support)
