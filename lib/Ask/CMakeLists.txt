tenon_add_library(Ask OPTIMIZE g DEPENDS Support Sema Lower Check Diagram Symbolic AssumeGuarantee Interface Repair Emit)
