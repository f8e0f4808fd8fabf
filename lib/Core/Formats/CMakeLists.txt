tenon_add_library(Formats OPTIMIZE 1 DEPENDS Support Lts)
target_link_libraries(tenonFormats PRIVATE tenon::cgraph)
