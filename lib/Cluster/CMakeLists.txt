tenon_add_library(Cluster OPTIMIZE 3 DEPENDS Lts)
target_link_libraries(tenonCluster PRIVATE MPI::MPI_C)
