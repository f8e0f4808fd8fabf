//===- LayoutStatements.cpp - Statements over columns ---------------------===//

#include "Layout.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::ir {

static ExprRef tupleOf(std::vector<ExprRef> parts, SMRange range) {
  return make({Op::Tuple, {}, std::move(parts), range});
}

/// Returns the column `whole` with its `index`-th block of `length` elements replaced by the values from `valueAt`.
static ExprRef withSlice(ValueLayout &layout, const ExprRef &whole, const ExprRef &index, uint32_t length,
                         ExprMapper valueAt) {
  ExprRef first = foldIfConstant(binary(Op::Multiply, number(length), index));
  return layout.binderOverRange(Op::Tabulate, whole->type.size(), [&](const ExprRef &at) {
    ExprRef isInside =
        bothOf(binary(Op::LessEqual, first, at), binary(Op::Less, at, binary(Op::Add, first, number(length))));
    return conditionalOf(isInside, valueAt(binary(Op::Remainder, at, number(length))), elementOf(whole, at));
  });
}

/// Returns the new value of a column of list items after `target = value`. The expression copies only the items in use.
static ExprRef itemColumnAfterStore(ValueLayout &layout, const ExprRef &target, const ExprRef &value, uint32_t column) {
  ValueLayout::Place place = layout.placeOf(target).value_or(ValueLayout::Place());
  if (!place.index) {
    bool isCopy = rootVariableOf(*value) && rootVariableOf(*target)->storage != Storage::Temporary;
    return isCopy ? layout.usedPartOf(value, column) : layout.columnOf(value, column);
  }
  ExprRef first = markCannotFail(
      foldIfConstant(binary(Op::Multiply, number(target->type.columns()[column].length()), place.index)));
  ExprRef before = layout.usedLengthOf(target, column), now = layout.usedLengthOf(value, column);
  return layout.withRangeOverwritten(variableExpr(place.columns[column], target->range), first,
                                     conditionalOf(binary(Op::Less, before, now), now, before), value, column);
}

/// Translates a store to one simultaneous assignment to all columns (scalars and flat arrays) of the target.
static StmtRef layOutStore(ValueLayout &layout, Kind kind, SMRange range, const ExprRef &target, const ExprRef &value) {
  if (target->type.isScalar())
    return simpleStmt(kind, range, layout.layOutScalar(target), layout.layOutScalar(value));
  if (isParametricContainer(target->type))
    return layout.parametricStore(range, target, value);
  ValueLayout::Place place = layout.placeOf(target).value_or(ValueLayout::Place());
  std::vector<ExprRef> places, values;
  for (uint32_t column = 0; column < target->type.columns().size(); ++column) {
    uint32_t length = target->type.columns()[column].length();
    auto valueAt = [&](const ExprRef &at) { return layout.elementAt(value, column, at); };
    bool hasItems = layout.usedLengthOf(target, column) != nullptr;
    if (place.index && length <= tuning::MaxElementwiseColumnLength && !hasItems) {
      for (uint32_t i = 0; i < length; ++i) {
        places.push_back(layout.elementAt(target, column, number(i)));
        values.push_back(valueAt(number(i)));
      }
      continue;
    }
    ExprRef whole = places.emplace_back(variableExpr(place.columns[column], target->range));
    ExprRef fresh = hasItems      ? itemColumnAfterStore(layout, target, value, column)
                    : place.index ? withSlice(layout, whole, place.index, length, valueAt)
                                  : layout.columnOf(value, column);
    values.push_back(kind == Kind::Assign ? layout.withFailuresOf(target, fresh) : fresh);
  }
  values.front() = layout.withFailuresOf(value, values.front());
  if (target->type.isFlat() && !place.index)
    return simpleStmt(kind, range, places.front(), withSourceRange(values.front(), value->range));
  return simpleStmt(kind, range, tupleOf(std::move(places), target->range), tupleOf(std::move(values), value->range));
}

static StmtRef layOutInsertOrRemove(ValueLayout &layout, const Stmt &s) {
  if (s.kind == Kind::Remove && isParametricContainer(s.target->type))
    return layout.parametricRemoval(s);
  DataType type = s.target->type.element();
  auto [fits, position] = layout.fitAndPositionOf(s.value(), type);
  bool adds = s.kind == Kind::Insert;
  // Removing a value outside the member type leaves the set unchanged, using bit 0 as a dummy target. Inserting one has
  // already failed, so an insertion needs no such fallback, whose constant position would hide symmetries.
  ExprRef flag =
      layout.elementAt(s.target, 0, adds && !fits->constant ? position : conditionalOf(fits, position, number(0)));
  if (!adds)
    return assign(flag, layout.withFailuresOf(s.value(), bothOf(negation(fits), flag)), s.range);
  bool isSafe = fits->isConstantBool(true) && !s.value()->mayFail;
  return block(s.range, {isSafe ? nullptr
                                : layout.layOutStatement(
                                      assign(newTemporaryExpr("member", type, s.value()->range), s.value(), s.range)),
                         assign(flag, boolLiteral(true), s.range)});
}

static StmtRef layOutPick(ValueLayout &layout, const Stmt &s) {
  ValueLayout::Domain domain = layout.layOutDomain(s.value(), "at", Storage::Temporary);
  Stmt pick = s;
  pick.target = domain.index;
  pick.operands = {domain.span};
  pick.type = s.value()->op == Op::Span ? DataType() : memberType(*s.value());
  return block(s.range, {make(std::move(pick)), layOutStore(layout, Kind::Store, s.range, s.target, domain.value)});
}

/// What a Tuple of flattened values is for. In a sent or received message, a long list may appear as whole arrays
/// instead of single scalars.
enum class TupleRole : uint8_t { Values, Sent, Received };

static std::vector<ExprRef> scalarsOrColumnsOf(ValueLayout &layout, const ExprRef &part, TupleRole kind) {
  if (part->type.isScalar())
    return {layout.layOutScalar(part)};
  if (kind == TupleRole::Values || !containsLongSequence(part->type) ||
      (kind == TupleRole::Received && !indicesOf(*part).empty()))
    return layout.scalarsOf(part);
  std::vector<ExprRef> columns(part->type.columns().size());
  for (auto [number, column] : enumerate(columns))
    column = layout.columnOf(part, number);
  return columns;
}

/// Flattens several values or places into one Tuple.
static ExprRef flattenToTuple(ValueLayout &layout, ArrayRef<ExprRef> parts, TupleRole kind) {
  std::vector<ExprRef> row;
  for (const ExprRef &part : parts) {
    std::vector<ExprRef> own = scalarsOrColumnsOf(layout, part, kind);
    if (kind != TupleRole::Received && !part->type.isScalar())
      own.front() = layout.withFailuresOf(part, own.front());
    append_range(row, own);
  }
  // A generated value may have no source range, or one inside an inlined function.
  bool isWritten = !parts.empty() && parts.front()->range.isValid() &&
                   parts.front()->range.Start.getPointer() <= parts.back()->range.Start.getPointer();
  return tupleOf(std::move(row), isWritten ? SMRange(parts.front()->range.Start, parts.back()->range.End) : SMRange());
}

/// Translates the operands of `weak` or `strong` like a sent message. For values with long lists, appends the number of
/// used elements of each array, so that engines can ignore the others.
static ExprRef layOutFairnessOperands(ValueLayout &layout, ArrayRef<ExprRef> parts) {
  ExprRef values = flattenToTuple(layout, parts, TupleRole::Sent);
  std::vector<ExprRef> row = values->operands;
  for (const ExprRef &part : parts) {
    if (!containsLongSequence(part->type))
      continue;
    for (auto [position, column] : enumerate(part->type.columns()))
      if (!column.type.isScalar()) {
        ExprRef used = layout.usedLengthOf(part, position);
        row.push_back(used ? used : number(column.length()));
      }
  }
  return tupleOf(std::move(row), values->range);
}

static ExprRef layOutMessage(ValueLayout &layout, const ExprRef &value) {
  if (value->type.isScalar())
    return layout.layOutScalar(value);
  return value->type.isFlat() ? withSourceRange(layout.withFailuresOf(value, layout.columnOf(value, 0)), value->range)
                              : flattenToTuple(layout, value, TupleRole::Sent);
}

static ExprRef layOutReceiver(ValueLayout &layout, const ExprRef &target) {
  if (target->op == Op::Tuple)
    return withSourceRange(flattenToTuple(layout, target->operands, TupleRole::Received), target->range);
  bool isWhole = target->type.isScalar() || (target->type.isFlat() && indicesOf(*target).empty());
  return isWhole ? layout.columnOf(target, 0) : flattenToTuple(layout, target, TupleRole::Received);
}

StmtRef ValueLayout::layOutStatement(const StmtRef &s) {
  switch (s->kind) {
  case Kind::Declare:
    return block({});
  case Kind::Assign:
  case Kind::Store:
    return layOutStore(*this, s->kind, s->range, s->target, s->value());
  case Kind::Reset:
    return layOutStore(*this, Kind::Store, s->range, s->target, literalNearestZero(storedType(*s->target)));
  case Kind::Insert:
  case Kind::Remove:
    return layOutInsertOrRemove(*this, *s);
  case Kind::Evaluate:
    return simpleStmt(s->kind, s->range, nullptr, withFailuresOf(s->value(), boolLiteral(true)));
  case Kind::Pick:
    return layOutPick(*this, *s);
  default:
    break;
  }
  Stmt copy = *s;
  for (StmtRef &child : copy.children)
    child = layOutStatement(child);
  if (s->target)
    copy.target = layOutReceiver(*this, s->target);
  if (s->isFairnessMark() && !s->operands.empty())
    copy.operands = {layOutFairnessOperands(*this, s->operands)};
  else if (s->kind == Kind::Invoke || (s->kind == Kind::Action && !s->operands.empty()))
    copy.operands = {flattenToTuple(*this, s->operands, s->kind == Kind::Invoke ? TupleRole::Sent : TupleRole::Values)};
  else if (!s->operands.empty())
    copy.operands = {layOutMessage(*this, s->value())};
  if (s->kind == Kind::Block)
    erase_if(copy.children, [](const StmtRef &child) { return child->kind == Kind::Block && child->children.empty(); });
  return make(std::move(copy));
}

bool layOut(Unit &unit, const PassContext &) {
  struct UnitLayout final : Rewriter {
    explicit UnitLayout(Unit &unit) : layout(unit) {}
    ExprRef rewriteExpr(const ExprRef &condition) override {
      return condition->op == Op::Tuple ? flattenToTuple(layout, condition->operands, TupleRole::Values)
                                        : layout.layOutScalar(condition);
    }
    StmtRef rewriteStmt(const StmtRef &s) override { return layout.layOutStatement(s); }
    ValueLayout layout;
  };
  UnitLayout(unit).run(unit);
  return true;
}

} // namespace tenon::ir
