//===- tenon/IR/Passes/Stretching.h - Values outside of their ranges ------===//
//
// Within a step, a variable that a `bound` reads may leave its range and come back. It is *stretched* meanwhile. The
// passes leave out each test that the types seem to settle, so they must not know the range of such a value. A ToInt
// of what is an int already marks it, and has no bounds.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_STRETCHING_H
#define TENON_IR_PASSES_STRETCHING_H

#include "tenon/IR/Code/Unit.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// Marks the values in a checked unit that may be stretched: what a step reads from such a variable after a store that
/// may not fit, and what it stores in an own scalar. `mayStretch` is asked about own and shared variables. Code without
/// such a store stays as it is. Each function is copied once for each set of stretched variables that it is called
/// with.
void markStretchedValues(Unit &unit, llvm::function_ref<bool(const Variable &)> mayStretch);

inline bool isStretchedValue(const Expr &e) {
  return e.op == Op::ToInt && e.operand(0).type == DataType();
}

/// The same value, with the bounds that its types give it.
ExprRef withoutStretching(const ExprRef &e);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_STRETCHING_H
