//===- Registers.h - Which registers matter -------------------------------===//

#ifndef TENON_LIB_C_THREADS_REGISTERS_H
#define TENON_LIB_C_THREADS_REGISTERS_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

/// The registers whose values may still be read at an address.
struct LiveRegisters {
  llvm::SmallVector<bytecode::Register, 4> needed;
  /// These only lead to the output, and cannot make anything fail on their way. So no state has to keep them.
  llvm::SmallVector<bytecode::Register, 2> faint;
};

/// Finds them for each address, and sets Instruction::isFaint.
std::vector<LiveRegisters> analyzeRegisters(bytecode::Bytecode &code, const Program &program);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_REGISTERS_H
