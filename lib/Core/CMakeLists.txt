# What models become, and the algorithms on it. Ltl is here because Lower turns constraints into processes.
add_subdirectory(Lts)
add_subdirectory(Formats)
add_subdirectory(Search)
add_subdirectory(Program)
add_subdirectory(Solver)
add_subdirectory(CompiledSteps)
add_subdirectory(Ltl)
add_subdirectory(Control)
