//===- SortedSets.cpp - The order of values, and sorted sets --------------===//

#include "Sequences.h"

#include "tenon/IR/Code/Containers.h"

using namespace llvm;

namespace tenon::ir {

/// Compares the items of two equally long sequences lexicographically. The result is `ifEqual` if all items are equal.
static ExprRef itemsLessWithTieBreak(const ExprRef &a, const ExprRef &b, const ExprRef &ifEqual) {
  ExprRef first = binderOverSlots(
      Op::First, a, [&](const ExprRef &place) { return binary(Op::NotEqual, itemAt(a, place), itemAt(b, place)); });
  // Use the node `first` several times instead of binding it with a Let. Buffers need this comparison too, and are
  // lowered after the last Let has been removed.
  ExprRef found = uncheckedValueOf(first);
  // Compare the items at the first difference inside a quantifier over that one index. Unrolling the quantifier gives
  // constant indices, which suit decision diagrams and solvers.
  VariableRef place = newVariable("place", DataType::zeroBasedRange(a->type.size()), Storage::Bound);
  ExprRef isLess = lexicographicLess(itemAt(a, variableExpr(place)), itemAt(b, variableExpr(place)));
  return conditionalOf(make({Op::HasValue, DataType::boolean(), {first}}),
                       make({Op::Exists, DataType::boolean(), {binary(Op::Span, found, found), isLess}, {}, place}),
                       ifEqual);
}

/// Returns the lexicographic comparison `a < b`, except that the result is `ifEqual` if the two are equal.
static ExprRef lessWithTieBreak(const ExprRef &a, const ExprRef &b, ExprRef ifEqual) {
  if (a->type == DataType::boolean())
    return conditionalOf(binary(Op::Equal, a, b), ifEqual, b);
  if (a->type.isScalar() && ifEqual->isConstantBool(false))
    return binary(Op::Less, a, b);
  if (a->type.isScalar())
    return eitherOf(binary(Op::Less, a, b), bothOf(binary(Op::Equal, a, b), ifEqual));
  if (a->type.isSequence())
    return lessWithTieBreak(lengthOf(a), lengthOf(b), itemsLessWithTieBreak(a, b, ifEqual));
  for (uint32_t part = a->type.partCount(); part-- > 0;)
    ifEqual = lessWithTieBreak(partOf(a, part), partOf(b, part), ifEqual);
  return ifEqual;
}

ExprRef lexicographicLess(const ExprRef &a, const ExprRef &b) {
  return lessWithTieBreak(a, b, boolLiteral(false));
}

ExprRef withInserted(const ExprRef &set, const ExprRef &value, const ExprRef &sorts) {
  // Find the insertion point by searching. Counting the lesser members would also work, but a sum costs more in
  // decision diagrams.
  ExprRef next = binderOverSlots(
      Op::First, set, [&](const ExprRef &place) { return negation(lexicographicLess(itemAt(set, place), value)); });
  ExprRef lesser =
      conditionalOf(make({Op::HasValue, DataType::boolean(), {next}}), uncheckedValueOf(next), storedLengthOf(set));
  return evaluateOnce(conditionalOf(sorts, lesser, storedLengthOf(set)), [&](const ExprRef &place) {
    ExprRef longer =
        sequenceOf(set->type, binary(Op::Add, lengthOf(set), number(1)), itemsWithInserted(set, place, value));
    ExprRef isThere =
        bothOf(binary(Op::Less, place, storedLengthOf(set)), binary(Op::Equal, itemAt(set, place), value));
    return conditionalOf(conditionalOf(sorts, isThere, hasItem(set, value)), set, longer);
  });
}

} // namespace tenon::ir
