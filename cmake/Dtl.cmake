# Defines the target tenon::dtl, if the Diff Template Library is found. It has only headers, so those of the system serve
# any compiler. One with a C library of its own, such as conda's or Emscripten, must not see the headers beside them.
find_path(DTL_INCLUDE_DIR dtl/dtl.hpp PATHS /usr/local/include /usr/include NO_CMAKE_FIND_ROOT_PATH)
if(DTL_INCLUDE_DIR)
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/dtl)
  file(CREATE_LINK ${DTL_INCLUDE_DIR}/dtl ${PROJECT_BINARY_DIR}/dtl/dtl SYMBOLIC)
  add_library(tenon::dtl INTERFACE IMPORTED)
  target_include_directories(tenon::dtl INTERFACE ${PROJECT_BINARY_DIR}/dtl)
endif()
