file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(tenon-opt ${sources})
target_link_libraries(tenon-opt PRIVATE tenonFullHost ${TENON_LIBRARIES})
tenon_compile_at(tenon-opt g USES_GOALS)
tenon_link_runtime_statically(tenon-opt)
# `./dev check` builds only tenon, and that build can be installed, too.
install(TARGETS tenon-opt OPTIONAL)
