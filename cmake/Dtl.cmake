# Defines the target tenon::dtl, if the Diff Template Library is found. It has only headers, so those of the system serve
# any compiler. One with a C library of its own, such as conda's or Emscripten, must not see the headers beside them.
find_path(DTL_INCLUDE_DIR dtl/dtl.hpp PATHS /usr/local/include /usr/include NO_CMAKE_FIND_ROOT_PATH)
if(DTL_INCLUDE_DIR)
  file(GLOB dtl_headers RELATIVE ${DTL_INCLUDE_DIR} ${DTL_INCLUDE_DIR}/dtl/*.hpp)
  foreach(header IN LISTS dtl_headers)
    file(READ ${DTL_INCLUDE_DIR}/${header} dtl_text)
    # Version 1.20 assigns a member in this const function. Newer compilers refuse that, although nobody calls it.
    string(REPLACE "enableTrivial () const" "enableTrivial ()" dtl_text "${dtl_text}")
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/dtl-headers/${header} CONTENT "@dtl_text@" @ONLY)
  endforeach()
  add_library(tenon::dtl INTERFACE IMPORTED)
  target_include_directories(tenon::dtl INTERFACE ${PROJECT_BINARY_DIR}/dtl-headers)
endif()
