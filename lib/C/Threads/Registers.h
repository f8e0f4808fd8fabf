//===- Registers.h - Liveness analysis of registers -----------------------===//

#ifndef TENON_LIB_C_THREADS_REGISTERS_H
#define TENON_LIB_C_THREADS_REGISTERS_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

/// The registers whose values may still be read at an address.
struct LiveRegisters {
  llvm::SmallVector<bytecode::Register, 4> needed;
  /// Registers that affect only the output, and can cause no failure. States need not store them.
  llvm::SmallVector<bytecode::Register, 2> outputOnly;
};

/// Returns the live registers at each address, and sets Instruction::isOutputOnly.
std::vector<LiveRegisters> analyzeRegisters(bytecode::Bytecode &code, const Program &program);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_REGISTERS_H
