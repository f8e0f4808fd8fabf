tenon_add_library(Passes OPTIMIZE 1 DEPENDS Support Types Code)
