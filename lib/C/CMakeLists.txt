# Programs in C, which share only terms, the solver and reports with models.
add_subdirectory(Read)
add_subdirectory(Run)
add_subdirectory(Threads)
add_subdirectory(Check)
add_subdirectory(Repair)
add_subdirectory(Sync)
