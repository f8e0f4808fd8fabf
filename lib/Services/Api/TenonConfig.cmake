# find_package(Tenon) defines the target Tenon::tenon, which needs no other package.
include("${CMAKE_CURRENT_LIST_DIR}/TenonTargets.cmake")
