//===- Lists.cpp - The operators of lists ---------------------------------===//
//
// The operators copy contiguous ranges of items, and loop only over the items in use.
//
//===----------------------------------------------------------------------===//

#include "Sequences.h"

#include "tenon/IR/Code/Containers.h"

using namespace llvm;

namespace tenon::ir {

static ExprRef plus(const ExprRef &a, int64_t b) {
  return binary(Op::Add, a, number(b));
}

static ExprRef atMost(const ExprRef &a, int64_t most) {
  return binary(Op::MinOfTwo, a, number(most));
}

static ExprRef itemsOf(const ExprRef &sequence) {
  return memberOf(sequence, 1);
}

static ExprRef blockCopy(const ExprRef &items, const ExprRef &at, const ExprRef &count, const ExprRef &source,
                         const ExprRef &shift) {
  return make({Op::Copy, items->type, {items, at, count, source, shift}});
}

static ExprRef withItemReplaced(const ExprRef &items, const ExprRef &place, const ExprRef &value) {
  ExprRef alone = make({Op::Fill, DataType::array(items->type.element(), 1), {value}});
  return blockCopy(items, place, number(1), alone, binary(Op::Subtract, number(0), place));
}

/// Returns the item array for a list of `type`. It starts with `count` items of `sequence`, from slot `first` on.
static ExprRef copyItemRange(DataType type, const ExprRef &sequence, const ExprRef &first, const ExprRef &count) {
  return blockCopy(literalNearestZero(type.part(1)), number(0), atMost(count, type.size()), itemsOf(sequence), first);
}

ExprRef storedLengthOf(const ExprRef &sequence) {
  return atMost(lengthOf(sequence), sequence->type.size());
}

ExprRef itemAt(const ExprRef &sequence, const ExprRef &place) {
  return markCannotFail(elementOf(itemsOf(sequence), place));
}

ExprRef isSlotInUse(const ExprRef &sequence, uint32_t place) {
  return place < sequence->type.size() ? binary(Op::Less, number(place), lengthOf(sequence)) : boolLiteral(false);
}

ExprRef sequenceOf(DataType type, const ExprRef &length, const ExprRef &items) {
  return make({Op::Aggregate, type, {length, items}});
}

ExprRef binderOverSlots(Op binder, const ExprRef &sequence, function_ref<ExprRef(const ExprRef &)> instance) {
  VariableRef place = newVariable("place", DataType::zeroBasedRange(sequence->type.size()), Storage::Bound);
  ExprRef places = binary(Op::Span, number(0), plus(storedLengthOf(sequence), -1));
  return make({binder,
               binder < Op::Sum ? DataType::boolean() : DataType(),
               {places, instance(variableExpr(place))},
               {},
               place});
}

ExprRef hasItem(const ExprRef &sequence, const ExprRef &value) {
  return binderOverSlots(Op::Exists, sequence,
                         [&](const ExprRef &place) { return binary(Op::Equal, itemAt(sequence, place), value); });
}

ExprRef itemsWithInserted(const ExprRef &sequence, const ExprRef &place, const ExprRef &value) {
  int64_t capacity = sequence->type.size();
  ExprRef items = itemsOf(sequence);
  ExprRef later = binary(Op::Subtract, atMost(lengthOf(sequence), capacity - 1), place);
  return conditionalOf(binary(Op::Less, place, number(capacity)),
                       withItemReplaced(blockCopy(items, plus(place, 1), later, items, number(-1)), place, value),
                       items);
}

ExprRef withoutFirstMatch(const ExprRef &sequence, const ExprRef &value, const ExprRef &clearsLast) {
  ExprRef first = binderOverSlots(
      Op::First, sequence, [&](const ExprRef &place) { return binary(Op::Equal, itemAt(sequence, place), value); });
  return evaluateOnce(first, [&](const ExprRef &found) {
    ExprRef isKept = make({Op::HasValue, DataType::boolean(), {found}}), place = uncheckedValueOf(found);
    ExprRef length = lengthOf(sequence), items = itemsOf(sequence), last = plus(storedLengthOf(sequence), -1);
    // A list that has grown beyond its capacity counts items that it does not store. Assume that `value` is among
    // those, so that the length shrinks. Otherwise a `bound` on the length could wrongly cut off the step.
    ExprRef isFound = eitherOf(isKept, binary(Op::Less, number(sequence->type.size()), length));
    // Taking the maximum with 0 lets range analysis see that the new length is not negative.
    ExprRef shorter = conditionalOf(isFound, binary(Op::MaxOfTwo, plus(length, -1), number(0)), length);
    ExprRef moved = blockCopy(items, place, binary(Op::Subtract, last, place), items, number(1));
    ExprRef cleared =
        conditionalOf(clearsLast, withItemReplaced(moved, last, literalNearestZero(sequence->type.element())), moved);
    return sequenceOf(sequence->type, shorter, conditionalOf(isKept, cleared, items));
  });
}

ExprRef withAppended(const ExprRef &sequence, const ExprRef &value) {
  ExprRef length = lengthOf(sequence), items = itemsOf(sequence);
  return sequenceOf(sequence->type, plus(length, 1),
                    conditionalOf(binary(Op::Less, length, number(sequence->type.size())),
                                  withItemReplaced(items, length, value), items));
}

ExprRef withCapacityOf(DataType type, const ExprRef &sequence) {
  if (type == sequence->type)
    return sequence;
  return sequenceOf(type, lengthOf(sequence), copyItemRange(type, sequence, number(0), storedLengthOf(sequence)));
}

ExprRef listOf(DataType type, ArrayRef<ExprRef> items) {
  ArrayRef<ExprRef> kept = items.take_front(type.size());
  ExprRef all = literalNearestZero(type.part(1));
  if (!kept.empty())
    all = blockCopy(all, number(0), number(std::ssize(kept)),
                    make({Op::Aggregate, DataType::array(type.element(), kept.size()), kept.vec()}), number(0));
  return sequenceOf(type, number(std::ssize(items)), all);
}

ExprRef concatenationOf(DataType type, const ExprRef &a, const ExprRef &b) {
  ExprRef front = storedLengthOf(a), at = lengthOf(a);
  ExprRef count = binary(Op::MinOfTwo, storedLengthOf(b), binary(Op::Subtract, number(type.size()), at));
  return sequenceOf(
      type, binary(Op::Add, at, lengthOf(b)),
      blockCopy(copyItemRange(type, a, number(0), front), at, count, itemsOf(b), binary(Op::Subtract, number(0), at)));
}

ExprRef sliceOf(const ExprRef &list, const ExprRef &first, const ExprRef &last) {
  auto countUpTo = [&](const ExprRef &end) { return plus(binary(Op::Subtract, end, first), 1); };
  return sequenceOf(list->type, binary(Op::MaxOfTwo, countUpTo(last), number(0)),
                    copyItemRange(list->type, list, first, countUpTo(atMost(last, int64_t(list->type.size()) - 1))));
}

/// The digits of `code` in the factorial number system are the permutation's Lehmer code. Unused slots have the digit
/// 0.
ExprRef permutationOf(DataType type, const ExprRef &sequence, const ExprRef &code) {
  std::vector<ExprRef> sources(type.size(), number(0));
  for (uint32_t place = type.size(); place-- > 0;) {
    for (int64_t rest = 2, weight = 1; place + rest <= type.size(); weight *= rest++)
      sources[place] =
          conditionalOf(binary(Op::Equal, lengthOf(sequence), number(place + rest)),
                        binary(Op::Remainder, binary(Op::Divide, code, number(weight)), number(rest)), sources[place]);
    for (ExprRef &later : drop_begin(sources, place + 1))
      later = binary(Op::Add, later, ordinalOf(binary(Op::GreaterEqual, later, sources[place])));
  }
  std::vector<ExprRef> items;
  for (auto [place, source] : enumerate(sources))
    items.push_back(conditionalOf(isSlotInUse(sequence, place),
                                  itemAt(sequence, atMost(source, int64_t(sequence->type.size()) - 1)),
                                  literalNearestZero(type.element())));
  return sequenceOf(type, lengthOf(sequence), make({Op::Aggregate, type.part(1), std::move(items)}));
}

} // namespace tenon::ir
