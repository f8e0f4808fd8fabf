tenon_add_library(Support OPTIMIZE 2)
target_link_libraries(tenonSupport PUBLIC tenon::llvm PRIVATE tenon::utf8proc)
tenon_add_to_host(tenonFullHost Linux Host/Linux 1 tenonSupport Threads::Threads)
tenon_add_to_host(tenonPlainHost Plain Host/Plain 1 tenonSupport)
