# Programs in C.
add_subdirectory(Read)
add_subdirectory(Run)
add_subdirectory(Lower)
add_subdirectory(Prove)
add_subdirectory(Threads)
add_subdirectory(Check)
add_subdirectory(Repair)
add_subdirectory(Sync)
