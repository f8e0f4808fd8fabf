tenon_add_library(Lsp OPTIMIZE g DEPENDS Support Syntax Sema Lts Program Lower Check AssumeGuarantee Interface Edit Repair Emit CProgram Ask View)
