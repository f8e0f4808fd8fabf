//===- tenon/IR/Passes/Stretching.h - Values outside of their ranges ------===//
//
// Within a step, a variable that a `bound` reads may leave its range and return. In between, it is *stretched*. The
// passes drop every check that the types seem to make redundant, so they must not know the range of such a value. It is
// therefore wrapped in a redundant ToInt, which has no bounds.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_STRETCHING_H
#define TENON_IR_PASSES_STRETCHING_H

#include "tenon/IR/Code/Unit.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// Marks the values in a checked unit that may be stretched: what a step reads from such a variable after a store that
/// may be out of range, and what it stores in an own scalar. `mayStretch` is called for own and shared variables. Code
/// without such a store is unchanged. Each function is copied once for each set of stretched variables at its calls.
void markStretchedValues(Unit &unit, llvm::function_ref<bool(const Variable &)> mayStretch);

inline bool isStretchedValue(const Expr &e) {
  return e.op == Op::ToInt && e.operand(0).type == DataType();
}

/// Returns the value without these marks, so with the bounds that its types give it.
ExprRef withoutStretching(const ExprRef &e);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_STRETCHING_H
