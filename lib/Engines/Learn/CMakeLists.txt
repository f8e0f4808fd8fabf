tenon_add_library(Learn OPTIMIZE 1 DEPENDS Lts)
