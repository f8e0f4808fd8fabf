tenon_add_library(Explore OPTIMIZE 1 DEPENDS Support Sema Lts Search Program Lower)
