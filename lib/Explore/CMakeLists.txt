tenon_add_library(Explore OPTIMIZE 2 DEPENDS Support Sema Lts Search Program Lower)
