tenon_add_library(Types OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION} DEPENDS Support)
