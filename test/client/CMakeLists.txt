# tenon-client uses the library as another project would. The libraries that it loads find its traps before the system's.
add_executable(tenon-client main.cpp)
target_link_libraries(tenon-client PRIVATE Tenon::tenon Threads::Threads)
target_compile_options(tenon-client PRIVATE -Wall -Wextra -Wpedantic)
set_target_properties(tenon-client PROPERTIES CXX_STANDARD 17 ENABLE_EXPORTS ON)
tenon_optimize(tenon-client g)
