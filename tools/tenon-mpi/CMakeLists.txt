add_executable(tenon-mpi main.cpp)
target_link_libraries(tenon-mpi PRIVATE tenonCommands tenonCluster tenonFullHost)
tenon_optimize(tenon-mpi g)
# It is installed only on request, so that the package does not depend on MPI.
install(TARGETS tenon-mpi COMPONENT mpi EXCLUDE_FROM_ALL)
