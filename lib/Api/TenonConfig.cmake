# find_package(Tenon) defines the target Tenon::tenon, which needs no other package.
if(NOT EXISTS "${CMAKE_CURRENT_LIST_DIR}/../../libtenon.so")
  set(Tenon_FOUND FALSE)
  set(Tenon_NOT_FOUND_MESSAGE "Tenon was installed without its library. Build the target tenon-installed, and install again.")
  return()
endif()
include("${CMAKE_CURRENT_LIST_DIR}/TenonTargets.cmake")
