//===- BoundedLoops.h - Loops that must end -------------------------------===//
//
// A variable that moves only in one direction within a cycle of the control flow, and that cannot wrap around, changes
// finitely often there. So the instructions that change it lie on no endless path, and the analysis goes on without
// them. This finds lexicographic ranking functions whose parts are single variables in registers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_BOUNDEDLOOPS_H
#define TENON_LIB_C_THREADS_BOUNDEDLOOPS_H

#include "tenon/C/Machine/Bytecode.h"

#include "llvm/ADT/BitVector.h"

namespace tenon::seq::threads {

/// A loop is unbounded if it is not known to end. Both sets are by address.
struct UnboundedLoops {
  llvm::BitVector jumps; ///< A call that never ends takes one of these jumps back infinitely often, or its callee does.
  llvm::BitVector interior; ///< These instructions lie within such a loop. A call runs the others finitely often.
};

/// With `checksOverflow`, a signed overflow counts as the end of a run. The time is linear in the instructions of the
/// loops, times their variables and their depth.
UnboundedLoops findUnboundedLoops(const bytecode::Bytecode &code, const Program &program, bool checksOverflow);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_BOUNDEDLOOPS_H
