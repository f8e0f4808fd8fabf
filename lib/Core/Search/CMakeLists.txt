tenon_add_library(Search OPTIMIZE 3 DEPENDS Support Lts)
