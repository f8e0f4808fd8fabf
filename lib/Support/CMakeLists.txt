tenon_add_library(Support OPTIMIZE 2
  COLD AllowComments BracketSplit CommandHelp CommandLine CommandManual Completion Diagnostics Draft Input
       InputFormat NameSuggestion NotedInputs OptionReference Output PrintedDiagnostics WorkerPool)
target_link_libraries(tenonSupport PUBLIC tenon::llvm PRIVATE tenon::utf8proc)
tenon_add_to_host(tenonFullHost Linux Host/Linux tenonSupport Threads::Threads)
tenon_add_to_host(tenonFullHost Process Host/Process tenonSupport Threads::Threads)
# The sanitizers have to see each block come and go.
if(NOT TENON_SANITIZE AND NOT TENON_FUZZ)
  tenon_add_to_host(tenonFullHost Allocator Host/Allocator)
endif()
tenon_add_to_host(tenonPlainHost Plain Host/Plain tenonSupport)
