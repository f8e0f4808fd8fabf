tenon_add_library(Ask OPTIMIZE g DEPENDS Support Sema Lower Check AssumeGuarantee Interface Repair Emit)
