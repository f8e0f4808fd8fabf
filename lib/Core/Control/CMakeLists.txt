tenon_add_library(Control OPTIMIZE 1 DEPENDS Support Lts Search)
