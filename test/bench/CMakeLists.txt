# tenon-bench measures single algorithms. The scripts beside it measure whole commands.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(tenon-bench EXCLUDE_FROM_ALL ${sources})
target_link_libraries(tenon-bench PRIVATE tenonTesting)
target_precompile_headers(tenon-bench REUSE_FROM tenonTestingGoals)
tenon_optimize(tenon-bench g)
