tenon_add_library(Code OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION} DEPENDS Support Types)
