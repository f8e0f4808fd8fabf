# tenon-plain is a program with the plain host: it has no Z3, and starts neither processes nor threads.
add_executable(tenon-plain main.cpp)
target_link_libraries(tenon-plain PRIVATE tenonWorkspace tenonPlainHost)
tenon_compile_at(tenon-plain g USES_GOALS)
