tenon_add_library(Lts OPTIMIZE 3 DEPENDS Support)
