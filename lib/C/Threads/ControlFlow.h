//===- ControlFlow.h - The paths through a function -----------------------===//

#ifndef TENON_LIB_C_THREADS_CONTROLFLOW_H
#define TENON_LIB_C_THREADS_CONTROLFLOW_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

/// The instructions of the same function that can run after this one. The target of a jump comes first.
llvm::SmallVector<bytecode::Address, 2> successorsOf(const bytecode::Bytecode &code, bytecode::Address at);

/// The instruction that has computed an operand. Only that of `?:`, `&&` or `||` has several, which are moves. So is
/// the result if no instruction before the user has computed it, as with a parameter.
const bytecode::Instruction &sourceOf(const bytecode::Bytecode &code, const bytecode::Instruction &user,
                                      size_t position);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_CONTROLFLOW_H
