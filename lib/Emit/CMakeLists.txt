tenon_add_library(Emit OPTIMIZE g DEPENDS Support Lts Program Check Sema Edit Repair)
