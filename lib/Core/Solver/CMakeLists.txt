tenon_add_library(Solver OPTIMIZE 1 DEPENDS Support Program)

# The headers of MiniSat and Z3 stay in this room.
target_link_libraries(tenonSolver PRIVATE tenon::minisat)
tenon_add_to_host(tenonFullHost Z3 Z3 tenonSolver)
target_link_libraries(tenonZ3 PRIVATE tenon::z3)
tenon_add_to_host(tenonPlainHost NoSolver NoSolver tenonSolver)
