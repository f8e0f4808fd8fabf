tenon_add_library(Control OPTIMIZE 2 DEPENDS Support Lts Search)
