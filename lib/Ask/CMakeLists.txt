tenon_add_library(Ask OPTIMIZE g DEPENDS Support Sema Lower Check Symbolic AssumeGuarantee Interface Repair Emit)
