tenon_add_library(Report OPTIMIZE 1 DEPENDS Support Lts Runs Goals Edits Selection)
