//===- Sequences.h - The expansions for lists and sorted sets -------------===//
//
// A *sequence* is a list or a sorted set. It consists of a length and an array of items. Unused slots of the array hold
// the value nearest to zero, so that equal contents give the same state.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_IR_CODE_SEQUENCES_H
#define TENON_LIB_IR_CODE_SEQUENCES_H

#include "tenon/IR/Code/Build.h"

#include "llvm/ADT/Sequence.h"

namespace tenon::ir {

inline ExprRef lengthOf(const ExprRef &sequence) {
  return memberOf(sequence, 0);
}
// Lists.cpp

/// Returns a sequence's length, capped at its capacity. In a model with a `bound`, a step may add items beyond the
/// capacity, which count in the length but are not stored.
ExprRef storedLengthOf(const ExprRef &sequence);
/// Returns the item in a slot, which must be within the capacity.
ExprRef itemAt(const ExprRef &sequence, const ExprRef &place);
ExprRef isSlotInUse(const ExprRef &sequence, uint32_t place);
ExprRef sequenceOf(DataType type, const ExprRef &length, const ExprRef &items);
/// Returns a quantifier or aggregate over the indices of a sequence's stored items. `instance` builds its body.
ExprRef binderOverSlots(Op binder, const ExprRef &sequence, llvm::function_ref<ExprRef(const ExprRef &place)> instance);

ExprRef hasItem(const ExprRef &sequence, const ExprRef &value);
/// Returns the items of a sequence with `value` inserted at `place`, which is at most storedLengthOf().
ExprRef itemsWithInserted(const ExprRef &sequence, const ExprRef &place, const ExprRef &value);
ExprRef withoutFirstMatch(const ExprRef &sequence, const ExprRef &value, const ExprRef &clearsLast);
ExprRef withAppended(const ExprRef &sequence, const ExprRef &value);
/// Returns `sequence` converted to `type`, which differs from its own type only in the capacity or in ranges.
ExprRef withCapacityOf(DataType type, const ExprRef &sequence);
ExprRef listOf(DataType type, llvm::ArrayRef<ExprRef> items);
ExprRef concatenationOf(DataType type, const ExprRef &a, const ExprRef &b);
ExprRef sliceOf(const ExprRef &list, const ExprRef &first, const ExprRef &last);
ExprRef permutationOf(DataType type, const ExprRef &sequence, const ExprRef &number);

// SortedSets.cpp

ExprRef withInserted(const ExprRef &set, const ExprRef &value, const ExprRef &sorts);

// Accumulation.cpp

/// Expands an operator that builds a list or a sorted set member by member.
ExprRef expandToMemberLoop(const Expr &e, const ExprRef &sorts);

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_SEQUENCES_H
