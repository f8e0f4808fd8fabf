//===- tenon/IR/Code/Verifier.h - The invariants of the IR ----------------===//

#ifndef TENON_IR_CODE_VERIFIER_H
#define TENON_IR_CODE_VERIFIER_H

#include "tenon/IR/Code/Unit.h"

namespace tenon::ir {

/// The first invariant of its stage that a unit breaks, as a sentence. It is empty if there is none.
///
/// - Each kind of node exists only from the pass that makes it to the one that lowers it.
/// - Nodes have their operands, targets and children, and the types fit.
/// - `break` and `continue` stand in a loop of their function. No mark, and nothing with several steps, stands within
/// one.
/// - After `order`, only tests and atomic steps name shared variables, and locks and queues until their passes.
/// - After `layout`, all types are flat.
///
/// It takes linear time.
std::string findFault(const Unit &unit);

/// Prints such a fault with the unit on standard error. It is meant for assertions.
bool isValid(const Unit &unit);

} // namespace tenon::ir

#endif // TENON_IR_CODE_VERIFIER_H
