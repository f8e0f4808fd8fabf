# A page cannot start a compiler, and goes without LLVM's reader of bitcode.
if(EMSCRIPTEN)
  tenon_add_library(CClang OPTIMIZE g FOLDER NoClang DEPENDS Support CRead CMachine)
  return()
endif()
tenon_add_library(CClang OPTIMIZE g DEPENDS Support CRead CMachine)
target_link_libraries(tenonCClang PRIVATE LLVMBitReader)
