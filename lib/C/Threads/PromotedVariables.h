//===- PromotedVariables.h - Promoting unaliased variables to registers ---===//

#ifndef TENON_LIB_C_THREADS_PROMOTEDVARIABLES_H
#define TENON_LIB_C_THREADS_PROMOTEDVARIABLES_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

/// A scalar lives in memory if it is global, or if `scanf` gets its address. But `scanf` keeps no pointer, so an
/// analysis can treat such a variable as a register, unless another thread can write it.
struct PromotedVariables {
  /// The bytecode, with a ReadVariable or WriteVariable in place of each load or store of a promoted variable. It is
  /// only for analysis, and cannot run.
  bytecode::Bytecode code;
  /// For each call, the registers of the promoted variables that the call may write.
  llvm::DenseMap<bytecode::Address, llvm::SmallVector<bytecode::Register, 2>> registersWrittenByCall;
};

/// Replaces the scalar variables whose addresses do not escape by registers, or returns nothing if there are none. The
/// time is linear in the instructions, plus the calls times the globals.
std::optional<PromotedVariables> promoteVariables(const bytecode::Bytecode &code, const Program &program);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PROMOTEDVARIABLES_H
