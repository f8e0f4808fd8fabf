//===- Sequences.h - The expansions for lists and sorted sets -------------===//
//
// Both are a length and an array, whose free places hold the least value. So equal contents are one state.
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
/// A place beyond the capacity counts as free.
ExprRef itemOf(const ExprRef &sequence, uint32_t place);
ExprRef isFilled(const ExprRef &sequence, uint32_t place);
ExprRef sequenceOf(DataType type, const ExprRef &length, llvm::function_ref<ExprRef(uint32_t place)> itemAt);
ExprRef forAllPlaces(const ExprRef &sequence, llvm::function_ref<ExprRef(uint32_t place)> holdsIfFilled);

// Lists.cpp
ExprRef hasItem(const ExprRef &sequence, const ExprRef &value);
ExprRef withoutFirst(const ExprRef &sequence, const ExprRef &value, const ExprRef &clearsLast);
ExprRef appended(const ExprRef &list, const ExprRef &value);
ExprRef concatenated(DataType type, const ExprRef &a, const ExprRef &b);
ExprRef sliced(const ExprRef &list, const ExprRef &first, const ExprRef &last);
ExprRef permuted(DataType type, const ExprRef &sequence, const ExprRef &number);

// SortedSets.cpp
/// The order of values of any type, in which the first scalar that differs decides.
ExprRef isBefore(const ExprRef &a, const ExprRef &b);
/// Whether values are in the same order after a conversion. Sets of flags have another one than sorted sets.
bool keepsOrder(DataType from, DataType to);
ExprRef inserted(const ExprRef &set, const ExprRef &value, const ExprRef &sorts);
/// The value of an operator whose result is a sorted set.
ExprRef sortedResult(const Expr &e, const ExprRef &sorts);

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_SEQUENCES_H
