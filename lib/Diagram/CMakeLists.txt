tenon_add_library(Diagram OPTIMIZE 2 DEPENDS Support Lts Search Program Explore Certify Check)
