tenon_add_library(Logs OPTIMIZE 1
                  DEPENDS Support Sema Lts Program CompiledSteps Lower Runs Reference Goals Report Workspace)
