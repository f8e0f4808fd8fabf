tenon_add_library(Logic OPTIMIZE 1 DEPENDS Support Program)

# MiniSat and Z3 come without a package file for CMake. Their headers stay in this room.
find_path(MINISAT_INCLUDE_DIR minisat/core/Solver.h REQUIRED)
find_library(MINISAT_LIBRARY NAMES libminisat.a minisat REQUIRED)
find_library(Z3_LIBRARY z3 REQUIRED)
target_include_directories(tenonLogic SYSTEM PRIVATE ${MINISAT_INCLUDE_DIR})
target_link_libraries(tenonLogic PRIVATE ${MINISAT_LIBRARY})

tenon_add_to_host(tenonFullHost Z3 Z3 1 tenonLogic ${Z3_LIBRARY})
target_include_directories(tenonZ3 SYSTEM PRIVATE ${Z3_INCLUDE_DIR})
tenon_add_to_host(tenonPlainHost NoSolver NoSolver g tenonLogic)
