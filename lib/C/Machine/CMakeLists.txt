tenon_add_library(CMachine OPTIMIZE 3 DEPENDS Support CRead)
