//===- LayoutParametric.cpp - The layout of parametric arrays and sets ----===//
//
// The size of these arrays and sets depends on a symbolic N, so DataType::size() is only a placeholder for them. Each
// index is therefore checked explicitly, and each loop runs up to N.
//
//===----------------------------------------------------------------------===//

#include "Layout.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/IR/Code/Positions.h"

using namespace llvm;

namespace tenon::ir {

static ExprRef withRangeCheck(const ExprRef &value, DataType range, StringRef why) {
  return afterEvaluating(
      conditionalOf(isWithin(value, range), boolLiteral(true), failingExpr(DataType::boolean(), why)), value);
}

ExprRef ValueLayout::parametricIndex(DataType whole, const ExprRef &row, const ExprRef &index) {
  ExprRef tested = withRangeCheck(index, row ? DataType::zeroBasedRange(whole.size()) : parametricPositionsOf(whole),
                                  "an index is outside of its array");
  return row ? flatPosition(DynamicAPInt(whole.size()), row, tested) : tested;
}

ValueLayout::Domain ValueLayout::parametricDomain(const ExprRef &set, StringRef name, Storage storage) {
  DataType range = set->type.element();
  ExprRef member = newIndex(name, DataType(), storage), index = layOutScalar(member);
  ExprRef counts = elementAt(set, 0, plusConstant(index, -int64_t(range.low())));
  return {make({Op::Span, {}, {withFailuresOf(set, number(range.low())), lastValueOf(range), counts}}), index, member};
}

/// Translates the size of a set over a range that depends on N, or the comparison of two such sets.
ExprRef ValueLayout::parametricScalar(const Expr &e) {
  const ExprRef &a = e.operands.front(), &b = e.operands.back();
  auto over = [&](Op op, const ExprRef &set, const ExprRef &value) {
    Domain all = parametricDomain(set, "member", Storage::Bound);
    return make({op, value->type, {all.span, value}, {}, all.index->variable});
  };
  if (e.op == Op::Size)
    return over(Op::Sum, a, number(1));
  ExprRef hasMore = over(Op::Exists, binary(Op::Difference, a, b), boolLiteral(true));
  ExprRef lacksSome = over(Op::Exists, binary(Op::Difference, b, a), boolLiteral(true));
  if (e.op == Op::Equal || e.op == Op::NotEqual)
    return e.op == Op::Equal ? negation(eitherOf(hasMore, lacksSome)) : eitherOf(hasMore, lacksSome);
  if (e.op >= Op::Greater)
    std::swap(hasMore, lacksSome);
  return bothOf(negation(hasMore), e.op == Op::Less || e.op == Op::Greater ? lacksSome : boolLiteral(true));
}

ExprRef ValueLayout::parametricColumn(const ExprRef &e, uint32_t column) {
  if (e->op == Op::Variable)
    return columnOf(e, column);
  ExprRef at = newIndex("at", DataType(), Storage::Bound), element;
  if (e->constant) // Such a constant is supported only if all its elements are nearest to zero, and so equal.
    element = elementAt(e, column, number(0));
  else if (e->op == Op::Tabulate)
    element = elementAt(substitute(e->operands[1], {{e->variable.get(), at}}), column, number(0));
  else
    element = elementAt(e, column, at);
  ExprRef span = make({Op::Span, {}, {number(0), lastValueOf(parametricPositionsOf(e->type)), boolLiteral(true)}});
  return make({Op::Tabulate, e->type.columns()[column].type, {span, element}, e->range, at->variable});
}

/// Stores a whole array or set whose size depends on N. If the value is a Tabulate, its elements need no range check,
/// because the pass that created it has checked them.
StmtRef ValueLayout::parametricStore(SMRange range, const ExprRef &target, const ExprRef &value) {
  Expr places{Op::Tuple, {}}, values{Op::Tuple, {}};
  for (uint32_t column = 0; column < target->type.columns().size(); ++column) {
    places.operands.push_back(columnOf(target, column));
    values.operands.push_back(parametricColumn(value, column));
  }
  ExprRef &first = values.operands.front();
  if (value->op == Op::Fill)
    for (auto [part, type] : zip(scalarsOf(value->operands[0]), storedType(*target).element().scalarTypes()))
      first = afterEvaluating(withRangeCheck(part, type, "a value is outside of its range"), first);
  if (value->op != Op::Tabulate)
    first = withFailuresOf(value, first);
  return simpleStmt(Kind::Store, range, make(std::move(places)), make(std::move(values)));
}

StmtRef ValueLayout::parametricRemoval(const Stmt &s) {
  auto [fits, position] = fitAndPositionOf(s.value(), s.target->type.element());
  return ifElse(s.range, withFailuresOf(s.value(), fits),
                assign(elementAt(s.target, 0, position), boolLiteral(false), s.range), block(s.range));
}

} // namespace tenon::ir
