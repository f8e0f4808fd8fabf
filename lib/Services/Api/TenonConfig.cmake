# find_package(Tenon) defines the target Tenon::tenon, which needs no other package, and the function tenon_add_check.
include("${CMAKE_CURRENT_LIST_DIR}/TenonTargets.cmake")
include("${CMAKE_CURRENT_LIST_DIR}/TenonCheck.cmake")
