tenon_add_library(Lower OPTIMIZE 2 DEPENDS Support Sema Lts Search Control Program)
