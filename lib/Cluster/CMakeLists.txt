tenon_add_library(Cluster OPTIMIZE 3 DEPENDS Search Program)
target_link_libraries(tenonCluster PRIVATE MPI::MPI_C)
