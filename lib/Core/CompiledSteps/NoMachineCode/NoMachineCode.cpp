//===- NoMachineCode.cpp - A host without JIT compilation -----------------===//

#include "../MachineCode.h"

namespace tenon {

MachineCode makeMachineCode(llvm::ArrayRef<Instruction>, llvm::ArrayRef<uint32_t>, const PackedLayout &, bool) {
  return {};
}

} // namespace tenon
