tenon_add_library(Report OPTIMIZE g DEPENDS Support Lts Runs Goals Edits Selection)
