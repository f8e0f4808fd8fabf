tenon_add_library(Lsp OPTIMIZE g
                  DEPENDS Support Syntax Sema Formats Lower Edits CRead CProject CRun CThreads CCheck CRepair CSync
                          Report Workspace View)
target_link_libraries(tenonLsp PRIVATE tenon::llvmLsp)
