tenon_add_library(Lts OPTIMIZE 2 DEPENDS Support)
