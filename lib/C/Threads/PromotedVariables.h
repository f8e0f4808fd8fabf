//===- PromotedVariables.h - Numbers in memory that have no alias ---------===//

#ifndef TENON_LIB_C_THREADS_PROMOTEDVARIABLES_H
#define TENON_LIB_C_THREADS_PROMOTEDVARIABLES_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

/// A number lies in memory if it is global, or if `scanf` gets its address. But `scanf` keeps no pointer, so an
/// analysis can treat such a variable like one in a register, unless another thread can write it.
struct PromotedVariables {
  /// This is the code with a Read or Write in the place of each access to these variables. It cannot be run.
  bytecode::Bytecode code;
  /// By call: the registers of the variables that it may set.
  llvm::DenseMap<bytecode::Address, llvm::SmallVector<bytecode::Register, 2>> setByCall;
};

/// There is no result if the program has no such variable. The time is linear in the instructions, plus the calls times
/// the globals.
std::optional<PromotedVariables> promoteVariables(const bytecode::Bytecode &code, const Program &program);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PROMOTEDVARIABLES_H
