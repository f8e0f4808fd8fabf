tenon_add_library(Passes OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION} DEPENDS Support Types Code)
