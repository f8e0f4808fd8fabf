//===- ControlFlow.h - Control flow and definitions in bytecode -----------===//

#ifndef TENON_LIB_C_THREADS_CONTROLFLOW_H
#define TENON_LIB_C_THREADS_CONTROLFLOW_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

/// Returns the successors of an instruction within its function. The target of a jump comes first.
llvm::SmallVector<bytecode::Address, 2> successorsOf(const bytecode::Bytecode &code, bytecode::Address at);

/// Returns the last instruction before `user` that defines its operand at `position`, or a dummy Move if there is none,
/// as for a parameter. Only the value of `?:`, `&&` or `||` has several definitions, all of them moves.
const bytecode::Instruction &definitionOfOperand(const bytecode::Bytecode &code, const bytecode::Instruction &user,
                                                 size_t position);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_CONTROLFLOW_H
