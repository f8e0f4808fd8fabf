# It stands apart, so that only tenon-mpi needs MPI.
tenon_add_library(Cluster OPTIMIZE 2 APART DEPENDS Search Program CompiledSteps)
target_link_libraries(tenonCluster PRIVATE MPI::MPI_C)
