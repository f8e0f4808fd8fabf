tenon_add_library(Edits OPTIMIZE g DEPENDS Support Syntax Sema)
