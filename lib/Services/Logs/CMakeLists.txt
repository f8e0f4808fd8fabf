tenon_add_library(Logs OPTIMIZE 1
                  DEPENDS Support Sema Lts Program CompiledSteps Lower Runs Reference Goals Review Report Workspace)
target_link_libraries(tenonLogs PRIVATE tenon::libz tenon::re2)
