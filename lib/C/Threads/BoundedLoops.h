//===- BoundedLoops.h - Termination analysis of loops ---------------------===//
//
// A variable that moves in only one direction within a cycle of the control flow graph, and cannot wrap around, changes
// only finitely often there. So the instructions that change it lie on no infinite path, and the analysis repeats
// without them. This finds lexicographic ranking functions whose components are single variables in registers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_BOUNDEDLOOPS_H
#define TENON_LIB_C_THREADS_BOUNDEDLOOPS_H

#include "tenon/C/Machine/Bytecode.h"

#include "llvm/ADT/BitVector.h"

namespace tenon::seq::threads {

/// The loops that are not known to terminate. Both sets are indexed by address.
struct UnboundedLoops {
  /// The back jumps of the unbounded loops. A call that never returns takes one of these jumps infinitely often, or its
  /// callee does.
  llvm::BitVector backJumps;
  llvm::BitVector
      loopBodies; ///< The instructions within the unbounded loops. A call runs each other instruction finitely often.
};

/// Finds the loops that may not terminate. With `checksOverflow`, a signed overflow ends a run. The time is linear in
/// the loops' instructions, times their variables and their nesting depth.
UnboundedLoops findUnboundedLoops(const bytecode::Bytecode &code, const Program &program, bool checksOverflow);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_BOUNDEDLOOPS_H
