tenon_add_library(Learn OPTIMIZE 2 DEPENDS Lts)
