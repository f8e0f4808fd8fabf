//===- tenon/IR/Code/Verifier.h - The invariants of the IR ----------------===//

#ifndef TENON_IR_CODE_VERIFIER_H
#define TENON_IR_CODE_VERIFIER_H

#include "tenon/IR/Code/Unit.h"

namespace tenon::ir {

/// Returns a sentence that describes the first violated invariant of the unit's stage, or an empty string.
///
/// - Each kind of node exists only from the pass that makes it to the one that lowers it.
/// - Nodes have their operands, targets and children, and the types fit.
/// - `break` and `continue` are inside a loop of their function. An atomic step contains no mark, and no statement with
///   several steps.
/// - After `order`, shared variables occur only in tests, in atomic steps, and in lock and queue statements that have
///   not been lowered yet.
/// - After `layout`, all types are flat.
///
/// Takes linear time.
std::string findViolatedInvariant(const Unit &unit);

/// Returns true if findViolatedInvariant() finds nothing. Otherwise prints the fault and the unit to standard error.
/// For assertions.
bool isValid(const Unit &unit);

} // namespace tenon::ir

#endif // TENON_IR_CODE_VERIFIER_H
