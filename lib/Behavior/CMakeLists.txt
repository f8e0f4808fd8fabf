tenon_add_library(Behavior OPTIMIZE 2 DEPENDS Support Sema Lts Program Lower Explore)
