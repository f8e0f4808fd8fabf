//===- tenon/IR/Passes/Stretching.h - Values outside of their ranges ------===//
//
// Within an atomic step, a variable that a `bound` reads may leave its declared range and return to it. In between, its
// value is called *stretched*. The passes drop every check that the types seem to make redundant, so they must not know
// the range of a stretched value. Such a value is therefore wrapped in a redundant ToInt, which has no bounds.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_STRETCHING_H
#define TENON_IR_PASSES_STRETCHING_H

#include "tenon/IR/Code/Unit.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// Marks the values that may be *stretched*, that is, outside their declared range within a step. These are the reads
/// of a variable after a store that may be out of range, and the values so stored in a component-level scalar.
/// `mayStretch` says which component-level and shared variables may leave their range. Code without such a store is
/// unchanged. Each function is copied once for each set of variables that are stretched at its calls.
void markStretchedValues(Unit &unit, llvm::function_ref<bool(const Variable &)> mayStretch);

inline bool isStretchedValue(const Expr &e) {
  return e.op == Op::ToInt && e.operand(0).type == DataType();
}

/// Returns `e` without the marks of markStretchedValues(), so that its bounds again follow from the declared types.
ExprRef withoutStretching(const ExprRef &e);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_STRETCHING_H
