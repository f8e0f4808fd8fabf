# Programs in C, which share only terms, the solver and reports with models.
add_subdirectory(Read)
add_subdirectory(Run)
add_subdirectory(Lower)
add_subdirectory(Prove)
add_subdirectory(Repair)
