tenon_add_library(Edit OPTIMIZE g DEPENDS Support Syntax)
