tenon_add_library(CProject OPTIMIZE g DEPENDS Support CRead CMachine CClang)
