tenon_add_library(Formats OPTIMIZE 1 DEPENDS Support Lts)
