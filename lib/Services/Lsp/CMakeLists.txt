tenon_add_library(Lsp OPTIMIZE 1
                  DEPENDS Support Syntax Sema Formats Lower Edits CRead CRun CRepair Report Workspace View)
