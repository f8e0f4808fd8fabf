# The language server as WebAssembly: bin/tenon-module.wasm, and tenon-module.js, which loads it. Its host is the plain
# one with workers of its own. ../src/server runs it.
add_executable(tenon-module Module.cpp ${PROJECT_SOURCE_DIR}/lib/Support/Host/Plain/PlainHost.cpp)
target_link_libraries(tenon-module PRIVATE tenonLsp tenonNoSolver tenonNoMachineCode nodefs.js)
tenon_compile_at(tenon-module 1)
target_link_options(tenon-module PRIVATE
  # At higher levels Binaryen would take minutes for a few per cent.
  -O1 -g0 --no-entry -sMODULARIZE -sEXPORT_NAME=createTenonModule -sENVIRONMENT=worker,node -sDYNAMIC_EXECUTION=0
  # The linker would otherwise give five bytes to each call and address.
  -Wl,--compress-relocations,--strip-debug
  -sEXPORTED_FUNCTIONS=_malloc,_sbrk -sEXPORTED_RUNTIME_METHODS=FS,HEAPU8,stackSave,stackRestore
  -sALLOW_MEMORY_GROWTH -sINITIAL_MEMORY=32MB -sMAXIMUM_MEMORY=2GB
  # A stack below all data fails when it overflows, and its used part lies next to the rest that a worker copies.
  -sSTACK_SIZE=16MB -Wl,--stack-first)
