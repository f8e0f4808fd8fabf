tenon_add_library(Judge OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION} DEPENDS Support Lts)
