tenon_add_library(Types OPTIMIZE 1 DEPENDS Support)
