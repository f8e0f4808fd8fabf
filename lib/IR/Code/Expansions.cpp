//===- Expansions.cpp - Expanding container operators into simpler nodes --===//

#include "Attributes.h"
#include "Sequences.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Cursor.h"
#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/Positions.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::ir {

bool needsExpansion(const Expr &e) {
  switch (e.op) {
  case Op::Member:
    return e.requiresVariant;
  case Op::Element:
    return e.operand(0).type.hasFields();
  case Op::Size:
    return e.operand(0).type.hasVariants();
  case Op::Less:
  case Op::LessEqual:
  case Op::Greater:
  case Op::GreaterEqual:
    return e.operand(0).type.hasFields();
  case Op::In:
    return e.operand(1).type.isSequence();
  case Op::SetOf:
  case Op::Union:
  case Op::Intersection:
  case Op::Difference:
  case Op::UnionOver:
    return e.type.isSequence();
  default:
    return e.op >= Op::Concat && e.op <= Op::ValueAt;
  }
}

static ExprRef isSlotPresent(const ExprRef &whole, uint32_t slot) {
  if (whole->type.isSequence())
    return isSlotInUse(whole, slot);
  ExprRef any = boolLiteral(false);
  for (uint32_t variant : seq(whole->type.variantCount()))
    if (whole->type.variantUsesSlot(variant, slot))
      any = eitherOf(any, hasVariant(whole, variant));
  return any;
}

bool containsSequence(DataType type, uint32_t places) {
  type = type.innermostElement();
  return (type.isSequence() && type.size() >= places) ||
         (type.mayHaveUnusedSlots() &&
          any_of(type.parts(), [&](DataType part) { return containsSequence(part, places); }));
}

bool containsLongSequence(DataType type) {
  return containsSequence(type, tuning::MaxElementwiseListCapacity + 1);
}

static ExprRef isBlankValue(const ExprRef &value, DataType type);

/// Returns the condition that all slots of a list or sorted set from `first` on are blank: their scalars are nearest to
/// zero.
static ExprRef areSlotsBlankFrom(const ExprRef &sequence, const ExprRef &first) {
  DataType type = sequence->type;
  VariableRef place = newVariable("place", DataType::zeroBasedRange(type.size()), Storage::Bound);
  ExprRef places = binary(Op::Span, first, number(type.size() - 1));
  return make({Op::Forall,
               DataType::boolean(),
               {places, isBlankValue(itemAt(sequence, variableExpr(place)), type.element())},
               {},
               place});
}

/// Returns the condition that every scalar of a value is nearest to zero. Unlike `==`, this also tests the unused slots
/// of lists.
static ExprRef isBlankValue(const ExprRef &value, DataType type) {
  if (!containsSequence(type))
    return binary(Op::Equal, value, literalNearestZero(type));
  if (type.isSequence() && containsLongSequence(type))
    return bothOf(binary(Op::Equal, lengthOf(value), number(0)), areSlotsBlankFrom(value, number(0)));
  std::vector<ExprRef> tests(type.partCount());
  for (auto [part, test] : enumerate(tests))
    test = isBlankValue(partOf(value, part), type.part(part));
  return joinAsBalancedTree(tests, bothOf);
}

/// Returns the condition that the used parts of a value pass `testOfPart`, that a sorted set's members ascend, and that
/// unused slots hold the value nearest to zero.
static ExprRef isWellFormedByParts(const ExprRef &value, function_ref<ExprRef(const ExprRef &)> testOfPart) {
  DataType type = value->type;
  std::vector<ExprRef> tests{boolLiteral(true)};
  if (type.mayHaveUnusedSlots() && !type.hasVariants())
    for (uint32_t part : seq(type.partCount()))
      tests.push_back(testOfPart(partOf(value, part)));
  for (uint32_t slot : seq(type.slotCount())) {
    ExprRef part = type.isSequence() ? itemAt(value, number(slot)) : memberOf(value, slot + 1);
    ExprRef ascends =
        type.isSortedSet() && slot > 0 ? lexicographicLess(itemAt(value, number(slot - 1)), part) : boolLiteral(true);
    tests.push_back(conditionalOf(isSlotPresent(value, slot), bothOf(ascends, testOfPart(part)),
                                  isBlankValue(part, type.slot(slot))));
  }
  return joinAsBalancedTree(tests, bothOf);
}

ExprRef isWellFormed(const ExprRef &value) {
  return isWellFormedByParts(value, isWellFormed);
}

ExprRef isWellFormedMessage(const ExprRef &value) {
  DataType type = value->type;
  if (!type.isSequence() || !containsLongSequence(type))
    return isWellFormedByParts(value, isWellFormedMessage);

  ExprRef unusedAreBlank = areSlotsBlankFrom(value, lengthOf(value));
  if (type.isList() && !type.element().mayHaveUnusedSlots())
    return unusedAreBlank;

  auto isGoodItem = [&](const ExprRef &place) {
    ExprRef item = itemAt(value, place), previous = itemAt(value, binary(Op::Subtract, place, number(1)));
    ExprRef ascends = type.isList() ? boolLiteral(true)
                                    : eitherOf(binary(Op::Equal, place, number(0)), lexicographicLess(previous, item));
    return bothOf(ascends, isWellFormedMessage(item));
  };
  return bothOf(unusedAreBlank, binderOverSlots(Op::Forall, value, isGoodItem));
}

StmtRef assumeWellFormedMessage(const ExprRef &condition) {
  Stmt test = *assume(condition);
  test.type = DataType::boolean();
  return make(std::move(test));
}

bool isWellFormedAssumption(const Stmt &s) {
  return s.kind == Stmt::Kind::Assume && s.type == DataType::boolean();
}

static ExprRef fitsInto(const ExprRef &value, DataType type) {
  if (type.isScalar() || isKnownToFit(*value, type))
    return isWithin(value, type);
  if (type.isSequence() && containsLongSequence(type))
    return bothOf(fitsInto(lengthOf(value), type.part(0)),
                  binderOverSlots(Op::Forall, value, [&](const ExprRef &place) {
                    return fitsInto(itemAt(value, place), type.element());
                  }));
  std::vector<ExprRef> tests(type.partCount());
  for (auto [part, test] : enumerate(tests))
    test = fitsInto(partOf(value, part), type.part(part));
  return joinAsBalancedTree(tests, bothOf);
}

static Expansion expandLiteral(const Expr &e, const ExprRef &sorts) {
  ExprRef fits = boolLiteral(true);
  for (const ExprRef &member : e.operands)
    fits = bothOf(fits, fitsInto(member, e.type.element()));
  if (!e.type.isList())
    return {expandToMemberLoop(e, sorts), fits, "a value does not fit into its set"};
  return {listOf(e.type, e.operands), fits, "a value does not fit into its list"};
}

static ExprRef binderOverMembers(Op binder, const ExprRef &container, function_ref<ExprRef(const ExprRef &)> body) {
  VariableRef member = newVariable("member", container->type.element(), Storage::Bound);
  return makeBinderOver(binder, {container}, member, body(variableExpr(member)));
}

static ExprRef isConvertible(const ExprRef &value, DataType type) {
  if (!conversionMayFail(value->type, type))
    return boolLiteral(true);
  if (value->type.isOption())
    return eitherOf(hasVariant(value, 0), isConvertible(memberOf(value, 1), type));
  if (type.isOption())
    return isConvertible(value, type.element());
  DataType element = type.element();
  return binderOverMembers(Op::Forall, value, [&](const ExprRef &member) {
    return bothOf(isConvertible(member, element),
                  type.isSet() ? fitsInto(converted(member, element), element) : boolLiteral(true));
  });
}

static ExprRef expandConversion(const Expr &e, const ExprRef &sorts) {
  const ExprRef &from = e.operands.front();
  DataType element = e.type.element();
  if (e.type.isSet())
    return binderOverMembers(Op::UnionOver, from, [&](const ExprRef &member) {
      return make({Op::SetOf, e.type, {converted(member, element)}});
    });
  if (e.type.isSequence())
    return from->type.isSequence() && from->type.element().valueType() == element.valueType()
               ? withCapacityOf(e.type, from)
               : expandToMemberLoop(e, sorts);
  ExprRef old = memberOf(from, 1), fresh = converted(old, element);
  bool hasSamePadding = fresh == old && from->type.element().valueNearestZero() == element.valueNearestZero();
  return make({Op::Aggregate,
               e.type,
               {memberOf(from, 0),
                hasSamePadding ? old : conditionalOf(isSlotPresent(from, 0), fresh, literalNearestZero(element))}});
}

/// Expands `a < b` if `isStrict`, and otherwise `a <= b`.
static ExprRef expandLessThan(const ExprRef &a, const ExprRef &b, bool isStrict) {
  if (!a->type.isSequence())
    return isStrict ? lexicographicLess(a, b) : negation(lexicographicLess(b, a));
  return bothOf(binary(isStrict ? Op::Less : Op::LessEqual, lengthOf(a), lengthOf(b)),
                binderOverSlots(Op::Forall, a, [&](const ExprRef &place) {
                  return a->type.isList() ? binary(Op::Equal, itemAt(a, place), itemAt(b, place))
                                          : hasItem(b, itemAt(a, place));
                }));
}

static ExprRef isRangeWithinList(const ExprRef &list, const ExprRef &first, const ExprRef &last) {
  return bothOf(binary(Op::LessEqual, number(0), first), binary(Op::Less, last, lengthOf(list)));
}

Expansion expansionOf(const Expr &e, const ExprRef &sorts) {
  assert(needsExpansion(e));
  if (e.op == Op::SetOf)
    return expandLiteral(e, sorts);
  const ExprRef &a = e.operands.front(), &b = e.operands.back();
  switch (e.op) {
  case Op::Member:
    return {memberOf(a, e.field), isSlotPresent(a, e.field - 1),
            a->type.isOption() ? "`none` is used as a value" : "a member of another tag is used"};
  case Op::Element:
    if (e.isLastElement)
      return {elementOf(memberOf(a, 1), binary(Op::Subtract, lengthOf(a), number(1))), isSlotInUse(a, 0),
              "an empty list has no last element"};
    return {elementOf(memberOf(a, 1), b), isRangeWithinList(a, b, b),
            a->type.isSequence() ? "an index is outside of its list" : "a buffer has no message at this index"};
  case Op::Size:
    return {lengthOf(a)};
  case Op::In:
    return {hasItem(b, a)};
  case Op::Less:
  case Op::LessEqual:
    return {expandLessThan(a, b, e.op == Op::Less)};
  case Op::Greater:
  case Op::GreaterEqual:
    return {expandLessThan(b, a, e.op == Op::Greater)};
  case Op::Concat:
    return {concatenationOf(e.type, a, b)};
  case Op::Slice:
    return {sliceOf(a, e.operands[1], b),
            eitherOf(binary(Op::Less, b, e.operands[1]), isRangeWithinList(a, e.operands[1], b)),
            "an index is outside of its list"};
  case Op::Convert:
    return {expandConversion(e, sorts), conversionMayFail(a->type, e.type) ? isConvertible(a, e.type) : nullptr,
            "a value does not fit into its set"};
  case Op::Permutation:
    return {permutationOf(
        e.type, a->type.isSet() ? converted(a, DataType::sortedSet(a->type.element(), a->type.size())) : a, b)};
  case Op::ValueAt:
    return {valueAtPosition(a->type.element(), b)};
  default:
    return {expandToMemberLoop(e, sorts)};
  }
}

ExprRef areEqualByParts(const ExprRef &a, const ExprRef &b) {
  auto areEqual = [](const ExprRef &x, const ExprRef &y) { return binary(Op::Equal, x, y); };
  if (a->type.isSequence())
    return bothOf(areEqual(lengthOf(a), lengthOf(b)), binderOverSlots(Op::Forall, a, [&](const ExprRef &place) {
                    return areEqual(itemAt(a, place), itemAt(b, place));
                  }));
  std::vector<ExprRef> parts(a->type.partCount());
  for (auto [part, test] : enumerate(parts))
    test = areEqual(partOf(a, part), partOf(b, part));
  return joinAsBalancedTree(parts, bothOf);
}

ExprRef withMemberChanged(const ExprRef &sequence, const ExprRef &member, bool adds, const ExprRef &sorts) {
  ExprRef changed =
      !adds                     ? withoutFirstMatch(sequence, member,
                                sequence->type.isSortedSet() && sequence->type.size() > 1 ? sorts : boolLiteral(true))
                          : sequence->type.isList() ? withAppended(sequence, member)
                                : withInserted(sequence, member, sorts);
  return afterEvaluating(member, markCannotFail(changed));
}

} // namespace tenon::ir
