add_executable(tenon-mpi main.cpp)
target_link_libraries(tenon-mpi PRIVATE tenonCommands tenonCluster tenonFullHost)
tenon_compile_at(tenon-mpi 1 USES_GOALS)
# It is installed only on request, so that the package does not depend on MPI.
install(TARGETS tenon-mpi COMPONENT mpi EXCLUDE_FROM_ALL)
