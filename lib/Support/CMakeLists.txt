tenon_add_library(Support OPTIMIZE 2)
target_link_libraries(tenonSupport PUBLIC ${TENON_LLVM_LIBRARIES})
tenon_add_to_host(tenonFullHost Linux Host/Linux 1 tenonSupport Threads::Threads)
tenon_add_to_host(tenonFullHost Process Host/Process 1 tenonSupport Threads::Threads)
target_precompile_headers(tenonLinux REUSE_FROM tenonCommonHeaders)
target_precompile_headers(tenonProcess REUSE_FROM tenonCommonHeaders)
tenon_add_to_host(tenonPlainHost Plain Host/Plain 1 tenonSupport)

# The archive is preferred, so that the program has no further library to load.
find_path(UTF8PROC_INCLUDE_DIR utf8proc.h REQUIRED)
find_library(UTF8PROC_LIBRARY NAMES libutf8proc.a utf8proc REQUIRED)
target_include_directories(tenonSupport SYSTEM PRIVATE ${UTF8PROC_INCLUDE_DIR})
target_link_libraries(tenonSupport PRIVATE ${UTF8PROC_LIBRARY})
