//===- LayoutCopies.cpp - The columns of lists and sorted sets ------------===//
//
// The array that holds a list's items is long, and mostly unused. So new values of it are built by block copies of the
// ranges in use, never element by element.
//
//===----------------------------------------------------------------------===//

#include "Layout.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/LongMessages.h"

using namespace llvm;

namespace tenon::ir {

static ExprRef scaled(const ExprRef &count, uint32_t factor) {
  return factor == 1 ? count : foldIfConstant(binary(Op::Multiply, number(factor), count));
}

static ExprRef sumOf(const ExprRef &a, const ExprRef &b) {
  return a->isConstantBool(false) ? b : b->isConstantBool(false) ? a : foldIfConstant(binary(Op::Add, a, b));
}

static ExprRef copyOf(const ExprRef &whole, const ExprRef &at, const ExprRef &count, const ExprRef &source,
                      const ExprRef &shift) {
  return markCannotFail(make({Op::Copy, whole->type, {whole, at, count, source, shift}}));
}

std::pair<uint32_t, uint32_t> fieldWithColumn(DataType type, uint32_t column) {
  uint32_t field = 0;
  for (; column >= type.part(field).columns().size(); ++field)
    column -= type.part(field).columns().size();
  return {field, column};
}

/// Returns the subexpression of `e`, and its column, that supplies the given column of `e`. Looks through Member,
/// Aggregate, AfterEvaluating and CannotFail nodes, and drops their error checks.
std::pair<ExprRef, uint32_t> ValueLayout::columnSourceOf(ExprRef e, uint32_t column) {
  while (!e->constant && !rootVariableOf(*e)) {
    if (e->op == Op::Member) {
      column += e->operand(0).type.firstColumnOfField(e->field);
      e = ExprRef(e->operands.front());
    } else if (e->op == Op::Aggregate && e->type.hasFields()) {
      auto [field, inner] = fieldWithColumn(e->type, column);
      e = ExprRef(e->operands[field]);
      column = inner;
    } else if (e->op == Op::AfterEvaluating || e->op == Op::CannotFail) {
      e = ExprRef(e->operands.back());
    } else {
      break;
    }
  }
  return {e, column};
}

ExprRef ValueLayout::usedLengthOf(const ExprRef &e, uint32_t column) {
  if (!e->type.hasFields() || !e->type.mayHaveUnusedSlots())
    return nullptr;
  auto [field, inner] = fieldWithColumn(e->type, column);
  if (!e->type.isSequence())
    return usedLengthOf(memberOf(e, field), inner);
  if (field == 0)
    return nullptr;
  ExprRef length = markCannotFail(layOutScalar(binary(Op::MinOfTwo, memberOf(e, 0), number(e->type.size()))));
  return scaled(length, e->type.element().columns()[inner].length());
}

ValueLayout::ArraySlice ValueLayout::arraySliceOf(const ExprRef &given, uint32_t givenColumn) {
  auto [e, column] = columnSourceOf(given, givenColumn);
  uint32_t length = e->type.columns()[column].length();
  if (std::optional<Place> place = e->constant ? std::nullopt : placeOf(e))
    return {variableExpr(place->columns[column], e->range),
            place->index ? markCannotFail(scaled(place->index, length)) : number(0)};
  if (e->op == Op::Fill && e->type.size() == 1 && length > 1)
    return arraySliceOf(e->operands.front(), column);
  if (e->op != Op::Element || e->constant)
    return {columnOf(e, column), number(0)};
  ArraySlice all = arraySliceOf(e->operands.front(), column);
  return {all.array, sumOf(all.offset, markCannotFail(scaled(layOutScalar(e->operands.back()), length)))};
}

/// Applies a Copy to one column of its destination, which lies in the array `whole` from position `first` on.
ExprRef ValueLayout::applyCopyToColumn(const ExprRef &whole, const ExprRef &first, const Expr &copy, uint32_t column) {
  uint32_t width = copy.type.element().columns()[column].length();
  auto operand = [&](size_t number) { return scaled(layOutScalar(copy.operands[number]), width); };
  ArraySlice source = arraySliceOf(copy.operands[3], column);
  ExprRef count = operand(2);
  // When a single item is overwritten and the items contain long lists, copy only the slots that the old or the new
  // list uses.
  const Expr &items = copy.operand(3);
  bool isOneItem = copy.operand(2).constant && copy.operand(2).constantInteger() == 1 && items.type.size() == 1;
  if (isOneItem && containsLongSequence(copy.type.element())) {
    ExprRef item =
        items.op == Op::Fill ? items.operands.front() : markCannotFail(elementOf(copy.operands[3], number(0)));
    if (ExprRef now = usedLengthOf(item, column)) {
      ExprRef before = usedLengthOf(markCannotFail(elementOf(copy.operands[0], copy.operands[1])), column);
      count = conditionalOf(binary(Op::Less, before, now), now, before);
    }
  }
  return copyOf(whole, sumOf(first, operand(1)), count, source.array,
                sumOf(foldIfConstant(binary(Op::Subtract, source.offset, first)), operand(4)));
}

ExprRef ValueLayout::withRangeOverwritten(const ExprRef &whole, const ExprRef &first, const ExprRef &count,
                                          const ExprRef &given, uint32_t givenColumn) {
  auto [e, column] = columnSourceOf(given, givenColumn);
  auto with = [&, column = column](const ExprRef &part) {
    return withRangeOverwritten(whole, first, count, part, column);
  };
  if (e->op == Op::Conditional && !e->constant)
    return conditionalOf(layOutScalar(e->operands[0]), with(e->operands[1]), with(e->operands[2]));
  if (e->op == Op::Copy && !e->constant)
    return applyCopyToColumn(with(e->operands[0]), first, *e, column);
  ArraySlice source = arraySliceOf(e, column);
  return copyOf(whole, first, count, source.array, foldIfConstant(binary(Op::Subtract, source.offset, first)));
}

ExprRef ValueLayout::usedPartOf(const ExprRef &e, uint32_t column) {
  ArraySlice source = arraySliceOf(e, column);
  return copyOf(literalNearestZero(e->type.columns()[column].type), number(0), usedLengthOf(e, column), source.array,
                source.offset);
}

} // namespace tenon::ir
