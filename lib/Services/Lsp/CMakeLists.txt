tenon_add_library(Lsp OPTIMIZE g
                  DEPENDS Support Syntax Sema Formats Lower Edits CRead CRun CThreads CCheck CRepair Report Workspace View)
