tenon_add_library(CMachine OPTIMIZE 2 DEPENDS Support CRead COLD Compiler)
