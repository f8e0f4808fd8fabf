tenon_add_library(Reference OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION} DEPENDS Support Syntax)
