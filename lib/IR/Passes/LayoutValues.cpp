//===- LayoutValues.cpp - Expressions over columns ------------------------===//

#include "Layout.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/Positions.h"
#include "tenon/IR/Code/Zeros.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::ir {

/// Returns a binary decision tree that selects `at(index)` among `count` alternatives from `first` on. An index out of
/// range selects an arbitrary one.
static ExprRef selectByDecisionTree(const ExprRef &index, uint32_t first, uint32_t count,
                                    function_ref<ExprRef(uint32_t)> at) {
  if (count == 1)
    return at(first);
  ExprRef isLow = binary(Op::Less, index, number(first + count / 2));
  ExprRef low = isLow->isConstantBool(false) ? nullptr : selectByDecisionTree(index, first, count / 2, at);
  ExprRef high =
      isLow->isConstantBool(true) ? nullptr : selectByDecisionTree(index, first + count / 2, count - count / 2, at);
  return low && high && low->constant && high->constant && *low->constant == *high->constant
             ? low
             : conditionalOf(isLow, low, high);
}

static ExprRef withPrecondition(const ExprRef &condition, const ExprRef &value, StringRef why = {}) {
  return afterEvaluating(conditionalOf(condition, boolLiteral(true), failingExpr(DataType::boolean(), why)), value);
}

ExprRef ValueLayout::newIndex(StringRef name, DataType type, Storage storage) {
  std::shared_ptr<Variable> index = newVariable(name, type, storage);
  index->firstColumnId = nextIndexId++;
  return variableExpr(index);
}

//===----------------------------------------------------------------------===//
// Values with parts
//===----------------------------------------------------------------------===//

std::optional<ValueLayout::Place> ValueLayout::placeOf(const ExprRef &e) {
  if (e->op == Op::Variable)
    return Place{columnTable.columnVariablesOf(e->variable), nullptr};
  std::optional<Place> place = rootVariableOf(*e) ? placeOf(e->operands.front()) : std::nullopt;
  if (!place)
    return std::nullopt;
  DataType whole = e->operand(0).type;
  if (e->op == Op::Member)
    return Place{place->columns.drop_front(whole.firstColumnOfField(e->field)), place->index};
  ExprRef index = layOutScalar(e->operands.back());
  if (isParametricContainer(rootVariableOf(*e)->type))
    return Place{place->columns, parametricIndex(whole, place->index, index)};
  // Map an out-of-bounds inner index to -1, so that the flattened index fails instead of reaching another row.
  if (place->index)
    index = conditionalOf(isWithin(index, DataType::zeroBasedRange(whole.size())),
                          flatPosition(DynamicAPInt(whole.size()), place->index, index), number(-1));
  return Place{place->columns, index};
}

/// Converts a position within a column to the position of that scalar within the whole value.
static uint64_t scalarOffsetInValue(DataType type, uint32_t column, uint32_t position) {
  if (type.columns().size() == 1)
    return position;
  if (type.hasFields()) {
    auto [field, inner] = fieldWithColumn(type, column);
    return type.offsetOf(field) + scalarOffsetInValue(type.part(field), inner, position);
  }
  uint32_t length = type.part(0).columns()[column].length();
  return type.offsetOf(position / length) + scalarOffsetInValue(type.part(0), column, position % length);
}

ExprRef ValueLayout::elementOfConstant(const Expr &e, uint32_t column, const ExprRef &position) {
  const Column &shape = e.type.columns()[column];
  auto at = [&](uint32_t i) {
    return literal(shape.type.innermostElement(), {(*e.constant)[scalarOffsetInValue(e.type, column, i)]}, e.range);
  };
  if (position->constant)
    return at(int64_t(std::clamp(position->constantInteger(), DynamicAPInt(0), DynamicAPInt(shape.length() - 1))));
  if (!e.type.isSet()) {
    // Give a run of equal elements at the end, such as the unused slots of a list, a single leaf of the decision tree.
    auto scalarAt = [&](uint32_t i) -> const Rational & {
      return (*e.constant)[scalarOffsetInValue(e.type, column, i)];
    };
    uint32_t count = isAllZero(e.constant) ? 1 : shape.length();
    while (count > 1 && scalarAt(count - 2) == scalarAt(count - 1))
      --count;
    return selectByDecisionTree(position, 0, count, at);
  }
  std::vector<ExprRef> members{boolLiteral(false)};
  ArrayRef<Rational> flags = *e.constant;
  for (int64_t i = 0; i < std::ssize(flags); ++i) {
    int64_t run = std::ssize(flags.drop_front(i).take_while([](const Rational &flag) { return flag.numerator != 0; }));
    if (run >= tuning::MinSetRunForRangeTest) {
      members.push_back(isWithin(position, DataType::range(DynamicAPInt(i), DynamicAPInt(i + run - 1))));
      i += run;
    } else if (run > 0) {
      members.push_back(binary(Op::Equal, position, number(i)));
    }
  }
  return joinAsBalancedTree(members, eitherOf);
}

ExprRef ValueLayout::elementOfAggregate(const Expr &e, uint32_t column, const ExprRef &position) {
  if (e.type.hasFields()) {
    uint32_t field = 0;
    for (; column >= e.type.part(field).columns().size(); ++field)
      column -= e.type.part(field).columns().size();
    return elementAt(e.operands[field], column, position);
  }
  DynamicAPInt length(e.type.part(0).columns()[column].length());
  ExprRef inner = digitOf(position, DynamicAPInt(1), length);
  return selectByDecisionTree(digitOf(position, length, DynamicAPInt(e.type.size())), 0, e.operands.size(),
                              [&](uint32_t part) { return elementAt(e.operands[part], column, inner); });
}

ExprRef ValueLayout::setMembershipAt(const Expr &set, const ExprRef &position) {
  std::vector<ExprRef> flags;
  for (const ExprRef &operand : set.operands)
    flags.push_back(set.op == Op::SetOf ? foldIfConstant(binary(Op::Equal, position,
                                                                fitAndPositionOf(operand, set.type.element()).second))
                                        : elementAt(operand, 0, position));
  if (set.op == Op::SetOf || set.op == Op::Union)
    return joinAsBalancedTree(flags, eitherOf);
  return bothOf(flags[0], set.op == Op::Intersection ? flags[1] : negation(flags[1]));
}

/// Returns the filter c if `body` is that of a comprehension `set [x:s if c] (x)`. Returns null if it yields anything
/// but x.
static ExprRef comprehensionFilterOf(const Expr &body, const Variable &index) {
  if (body.op == Op::Conditional && body.operand(2).constant &&
      *body.operand(2).constant == body.type.valueNearestZero()) {
    ExprRef inner = comprehensionFilterOf(body.operand(1), index);
    return inner ? bothOf(body.operands[0], inner) : nullptr;
  }
  bool isIndex = body.op == Op::SetOf && body.operands.size() == 1 && body.operand(0).op == Op::Variable &&
                 body.operand(0).variable.get() == &index;
  return isIndex ? boolLiteral(true) : nullptr;
}

ExprRef ValueLayout::comprehensionMembershipAt(const Expr &set, const ExprRef &position) {
  const ExprRef &whole = set.operands[0];
  if (ExprRef filter = isParametricContainer(set.type) ? comprehensionFilterOf(set.operand(1), *set.variable) : nullptr;
      filter && filter->isConstantBool(true) && whole->op == Op::Span)
    return isInDomain(plusConstant(position, int64_t(set.type.element().low())),
                      layOutDomain(whole, {}, Storage::Bound).span);
  if (ExprRef filter =
          memberType(*whole) == set.type.element() ? comprehensionFilterOf(set.operand(1), *set.variable) : nullptr) {
    ExprRef member = valueAtPosition(set.type.element(), position);
    return bothOf(whole->type == set.type ? elementAt(whole, 0, position) : layOutScalar(isInDomain(member, whole)),
                  layOutScalar(substitute(filter, {{set.variable.get(), member}})));
  }
  // For a constant position and a small domain, unroll the comprehension, since most of its terms then fold to false.
  std::optional<DynamicAPInt> count = capacityOf(set.operand(0));
  if (!position->constant || !count || *count > tuning::MaxUnrolledComprehensionValues) {
    auto [domain, body] = domainAndBodyOf(set);
    return make(
        {Op::Exists, DataType::boolean(), {domain.span, elementAt(body, 0, position)}, {}, domain.index->variable});
  }
  ExprRef any = boolLiteral(false);
  forEachPossibleValue(set.operand(0), [&](const ExprRef &value) {
    ExprRef own = elementAt(substitute(set.operands[1], {{set.variable.get(), value}}), 0, position);
    any = eitherOf(any, bothOf(own, layOutScalar(isInDomain(value, set.operands[0]))));
    return true;
  });
  return any;
}

ExprRef ValueLayout::wrapInDo(const Expr &computation, const ExprRef &value) {
  StmtRef body = doBodyCache.lookup(computation.body.get()).second;
  if (!body) {
    body = layOutStatement(computation.body);
    doBodyCache[computation.body.get()] = {computation.body, body};
  }
  return make(Expr{.op = Op::Do, .type = value->type, .operands = {value}, .range = computation.range, .body = body});
}

ExprRef ValueLayout::elementAt(const ExprRef &e, uint32_t column, const ExprRef &position) {
  DynamicAPInt length(e->type.columns()[column].length());
  if (e->constant)
    return elementOfConstant(*e, column, position);
  if (std::optional<Place> place = placeOf(e)) {
    ExprRef whole = variableExpr(place->columns[column], e->range);
    return whole->type.isArray()
               ? elementOf(whole, place->index ? flatPosition(length, place->index, position) : position)
               : whole;
  }
  if (e->op == Op::Member)
    return elementAt(e->operands[0], e->operand(0).type.firstColumnOfField(e->field) + column, position);
  if (e->op == Op::Element)
    return elementAt(e->operands[0], column, flatPosition(length, layOutScalar(e->operands[1]), position));
  if (e->type.isScalar())
    return layOutScalar(e);
  switch (e->op) {
  case Op::Aggregate:
  case Op::Fill:
    return elementOfAggregate(*e, column, position);
  case Op::Conditional:
    return conditionalOf(layOutScalar(e->operands[0]), elementAt(e->operands[1], column, position),
                         elementAt(e->operands[2], column, position));
  case Op::AfterEvaluating:
    return elementAt(e->operands[1], column, position);
  case Op::CannotFail:
    return markCannotFail(elementAt(e->operands[0], column, position));
  case Op::UnionOver:
    return comprehensionMembershipAt(*e, position);
  case Op::Copy:
    return markCannotFail(elementOf(columnOf(e, column), position));
  case Op::Do:
    return e->type.columns()[column].type.isArray() ? elementOf(columnOf(e, column), position)
                                                    : wrapInDo(*e, elementAt(e->operands[0], column, position));
  case Op::Fail:
    return literalNearestZero(e->type.columns()[column].type.innermostElement());
  default:
    return setMembershipAt(*e, position);
  }
}

ExprRef ValueLayout::columnOf(const ExprRef &e, uint32_t column) {
  if (!e->type.columns()[column].type.isArray())
    return elementAt(e, column, number(0));
  if (auto known = columnCache.find({e.get(), column}); known != columnCache.end())
    return known->second.second;
  ExprRef result = computeColumn(e, column);
  columnCache[{e.get(), column}] = {e, result};
  return result;
}

ExprRef ValueLayout::computeColumn(const ExprRef &e, uint32_t column) {
  DataType type = e->type.columns()[column].type;
  if (std::optional<Place> place = placeOf(e); place && !place->index)
    return variableExpr(place->columns[column], e->range);
  if (e->constant && isAllZero(e->constant))
    return make(Expr{.type = type, .range = e->range, .constant = zeros(type.size())});
  if (e->constant) {
    std::vector<Rational> elements;
    elements.reserve(type.size());
    for (uint32_t position = 0; position < type.size(); ++position)
      elements.push_back((*e->constant)[scalarOffsetInValue(e->type, column, position)]);
    return literal(type, std::move(elements), e->range);
  }
  if (auto [holder, inner] = columnSourceOf(e, column); holder != e)
    return markCannotFail(columnOf(holder, inner));
  if (e->op == Op::Do)
    return wrapInDo(*e, columnOf(e->operands[0], column));
  if (e->op == Op::Copy)
    return applyCopyToColumn(columnOf(e->operands[0], column), number(0), *e, column);
  if (e->op == Op::Conditional)
    return withSourceRange(
        conditionalOf(layOutScalar(e->operands[0]), columnOf(e->operands[1], column), columnOf(e->operands[2], column)),
        e->range);
  if (e->op == Op::Fill && type.size() == e->type.size())
    return make({Op::Fill, type, {elementAt(e, column, number(0))}, e->range});
  // If the column holds the items of a list or sorted set, copy only those in use.
  if (ExprRef owner = e->op == Op::Member ? e->operands.front() : e;
      owner->type.mayHaveUnusedSlots() && (rootVariableOf(*e) || e->op == Op::Element))
    if (uint32_t own = e->op == Op::Member ? owner->type.firstColumnOfField(e->field) + column : column;
        usedLengthOf(owner, own))
      return usedPartOf(owner, own);
  if (type.size() > tuning::MaxElementwiseColumnLength)
    return binderOverRange(Op::Tabulate, type.size(), [&](const ExprRef &at) { return elementAt(e, column, at); });
  std::vector<ExprRef> elements;
  for (uint32_t i = 0; i < type.size(); ++i)
    elements.push_back(elementAt(e, column, number(i)));
  return make({Op::Aggregate, type, std::move(elements), e->range});
}

std::vector<ExprRef> ValueLayout::scalarsOf(const ExprRef &e) {
  std::vector<ExprRef> all(e->type.scalarCount());
  for (auto [column, offsets] : enumerate(scalarsByColumn(e->type)))
    for (auto [position, offset] : enumerate(offsets))
      all[offset] = elementAt(e, column, number(int64_t(position)));
  return all;
}

ExprRef ValueLayout::withFailuresOf(const ExprRef &e, const ExprRef &value) {
  if (!e->mayFail)
    return value;
  bool isPart = e->op == Op::Element || e->op == Op::Member;
  if (rootVariableOf(*e) || e->op == Op::Do || (e->type.isScalar() && !isPart && e->op != Op::Span))
    return afterEvaluating(elementAt(e, 0, number(0)), value);
  if (e->op == Op::Conditional)
    return afterEvaluating(conditionalOf(layOutScalar(e->operands[0]),
                                         withFailuresOf(e->operands[1], boolLiteral(true)),
                                         withFailuresOf(e->operands[2], boolLiteral(true))),
                           value);
  std::vector<ExprRef> checks{e->op == Op::Fail ? failingExpr(DataType::boolean(), e->failureMessage)
                                                : boolLiteral(true)};
  for (const ExprRef &operand : e->operands) {
    ExprRef fits = e->op == Op::SetOf ? fitAndPositionOf(operand, e->type.element()).first : boolLiteral(true);
    checks.push_back(
        withFailuresOf(operand, withPrecondition(fits, boolLiteral(true), "a value does not fit into its set")));
  }
  if (e->op == Op::Element)
    checks.push_back(
        withPrecondition(isWithin(layOutScalar(e->operands[1]), DataType::zeroBasedRange(e->operand(0).type.size())),
                         boolLiteral(true)));
  return afterEvaluating(joinAsBalancedTree(checks, afterEvaluating), value);
}

std::pair<ExprRef, ExprRef> ValueLayout::fitAndPositionOf(const ExprRef &value, DataType type) {
  ExprRef fits = boolLiteral(true);
  std::vector<ExprRef> parts = scalarsOf(value);
  for (auto [part, wanted] : zip(parts, type.scalarTypes()))
    fits = bothOf(fits, isWithin(part, wanted));
  return {fits, positionOfScalars(type, parts)};
}

//===----------------------------------------------------------------------===//
// Binders
//===----------------------------------------------------------------------===//

ExprRef ValueLayout::binderOverRange(Op op, uint32_t count, ExprMapper body, ExprMapper filter) {
  ExprRef index = newIndex("at", DataType::zeroBasedRange(count), Storage::Bound), value = body(index);
  ExprRef span = make({Op::Span, {}, {number(0), number(count - 1), filter ? filter(index) : boolLiteral(true)}});
  return make(
      {op, op == Op::Tabulate ? DataType::array(value->type, count) : value->type, {span, value}, {}, index->variable});
}

/// If `set` is `s & c` for a constant set c of consecutive values, such as all values with one tag, replaces `set` by s
/// and returns the range of c's positions. Otherwise returns all positions of the member type.
static DataType extractConstantRange(ExprRef &set) {
  DataType all = DataType::range(DynamicAPInt(0), memberType(*set).valueCount() - 1);
  if (set->op != Op::Intersection || !set->operand(1).constant)
    return all;
  auto isMember = [](const Rational &flag) { return flag.numerator != 0; };
  ArrayRef<Rational> flags = *set->operand(1).constant, rest = flags.drop_until(isMember),
                     run = rest.take_while(isMember);
  if (run.empty() || any_of(rest.drop_front(run.size()), isMember))
    return all;
  DataType positions =
      DataType::range(DynamicAPInt(run.begin() - flags.begin()), DynamicAPInt(run.end() - flags.begin() - 1));
  set = ExprRef(set->operands.front());
  return positions;
}

ValueLayout::Domain ValueLayout::layOutDomain(const ExprRef &domain, StringRef name, Storage storage) {
  if (domain->op == Op::Span) {
    ExprRef span =
        make({Op::Span, {}, {layOutScalar(domain->operands[0]), layOutScalar(domain->operands[1]), boolLiteral(true)}});
    ExprRef index = newIndex(name, storedType(*span), storage);
    return {span, layOutScalar(index), index};
  }
  if (isParametricContainer(domain->type))
    return parametricDomain(domain, name, storage);
  ExprRef members = domain;
  DataType type = memberType(*domain), positions = extractConstantRange(members);
  ExprRef index = newIndex(name, positions, storage);
  ExprRef counts = domain->op == Op::AllValues ? boolLiteral(true) : elementAt(members, 0, layOutScalar(index));
  return {make({Op::Span, {}, {withFailuresOf(domain, number(positions.low())), number(positions.high()), counts}}),
          layOutScalar(index), valueAtPosition(type, index)};
}

std::pair<ValueLayout::Domain, ExprRef> ValueLayout::domainAndBodyOf(const Expr &e) {
  Domain domain = layOutDomain(e.operands[0], e.variable->name, Storage::Bound);
  return {domain, substitute(e.operands[1], {{e.variable.get(), domain.value}})};
}

ExprRef ValueLayout::layOutBinder(const Expr &e) {
  auto [domain, body] = domainAndBodyOf(e);
  std::vector<ExprRef> span = domain.span->operands;
  if (const VariableRef &index = domain.index->variable; e.op == Op::First) {
    span[2] = layOutScalar(body);
    return afterEvaluating(
        make({Op::Exists, DataType::boolean(), {domain.span, span[2]}, {}, index}),
        markCannotFail(make({Op::Min, e.type, {withOperands(domain.span, span), domain.index}, e.range, index})));
  }
  span[2] = bothOf(span[2], hasValue(body));
  return make({e.op, e.type, {withOperands(domain.span, span), layOutScalar(body)}, e.range, domain.index->variable});
}

ExprRef ValueLayout::hasValue(const ExprRef &e) {
  if (!mayLackValue(*e) || e->constant)
    return boolLiteral(!mayLackValue(*e));
  if (isBinder(e->op)) {
    auto [domain, body] = domainAndBodyOf(*e);
    return make({Op::Exists,
                 DataType::boolean(),
                 {domain.span, e->op == Op::First ? layOutScalar(body) : hasValue(body)},
                 {},
                 domain.index->variable});
  }
  ExprRef second = hasValue(e->operands[1]);
  if (e->op == Op::AfterEvaluating)
    return withFailuresOf(e->operands[0], second);
  if (e->op == Op::Conditional && !e->operand(2).constant)
    return conditionalOf(layOutScalar(e->operands[0]), second, hasValue(e->operands[2]));
  return e->op == Op::Conditional ? bothOf(layOutScalar(e->operands[0]), second)
                                  : binary(Op::BitOr, hasValue(e->operands[0]), second);
}

//===----------------------------------------------------------------------===//
// Scalars
//===----------------------------------------------------------------------===//

ExprRef ValueLayout::layOutComparison(const Expr &e) {
  const ExprRef &a = e.operands[0], &b = e.operands[1];
  auto anywhere = [&](uint32_t length, ExprMapper holds) {
    if (length > tuning::MaxElementwiseColumnLength)
      return binderOverRange(
          Op::Exists, length, [](const ExprRef &) { return boolLiteral(true); }, holds);
    std::vector<ExprRef> all;
    for (uint32_t i = 0; i < length; ++i)
      all.push_back(foldIfConstant(holds(number(i))));
    return joinAsBalancedTree(all, eitherOf);
  };
  auto exceeds = [&](const ExprRef &x, const ExprRef &y) {
    return anywhere(x->type.size(),
                    [&](const ExprRef &at) { return bothOf(elementAt(x, 0, at), negation(elementAt(y, 0, at))); });
  };
  if (e.op != Op::Equal && e.op != Op::NotEqual) {
    auto [less, more] = e.op <= Op::LessEqual ? std::pair(a, b) : std::pair(b, a);
    return bothOf(negation(exceeds(less, more)),
                  e.op == Op::Less || e.op == Op::Greater ? exceeds(more, less) : boolLiteral(true));
  }
  if (a->type.isFlat() && a->op == Op::Variable && b->op == Op::Variable)
    return binary(e.op, columnOf(a, 0), columnOf(b, 0));
  std::vector<ExprRef> parts;
  for (uint32_t column = 0; column < a->type.columns().size(); ++column) {
    uint32_t length = a->type.columns()[column].length();
    auto at = [&](Op op, const ExprRef &i) {
      return foldIfConstant(binary(op, elementAt(a, column, i), elementAt(b, column, i)));
    };
    for (uint32_t i = 0; length <= tuning::MaxElementwiseColumnLength && i < length; ++i)
      parts.push_back(at(e.op, number(i)));
    if (length <= tuning::MaxElementwiseColumnLength)
      continue;
    ExprRef differs = a->type.isSet() ? eitherOf(exceeds(a, b), exceeds(b, a))
                                      : anywhere(length, [&](const ExprRef &i) { return at(Op::NotEqual, i); });
    parts.push_back(e.op == Op::Equal ? negation(differs) : differs);
  }
  return joinAsBalancedTree(parts, [&](const ExprRef &x, const ExprRef &y) {
    return binary(e.op == Op::Equal ? Op::BitAnd : Op::BitOr, x, y);
  });
}

ExprRef ValueLayout::computeScalar(const ExprRef &e) {
  if (isBinder(e->op))
    return layOutBinder(*e);
  if (rootVariableOf(*e))
    return elementAt(e, 0, number(0));
  if (e->operands.empty())
    return e;
  const ExprRef &a = e->operands.front(), &b = e->operands.back();
  if (isParametricContainer(a->type) && (isComparison(e->op) || e->op == Op::Size))
    return parametricScalar(*e);
  if (isComparison(e->op) && !a->type.isScalar())
    return withFailuresOf(a, withFailuresOf(b, layOutComparison(*e)));
  switch (e->op) {
  case Op::Element:
  case Op::Member:
    return withFailuresOf(e, elementAt(e, 0, number(0)));
  case Op::In: {
    auto [fits, position] = fitAndPositionOf(a, b->type.element());
    // Keep the range test even if the types make it redundant, since a variable that a `bound` reads can leave its
    // range within a step.
    if (DataType all = b->type.element(); b->constant && all.is(DataType::Kind::Range) && !a->constant)
      fits = bothOf(binary(Op::LessEqual, number(all.low()), layOutScalar(a)),
                    binary(Op::LessEqual, layOutScalar(a), number(all.high())));
    return withFailuresOf(a, withFailuresOf(b, bothOf(fits, elementAt(b, 0, position))));
  }
  case Op::Size:
    return withFailuresOf(a, binderOverRange(
                                 Op::Sum, a->type.size(), [](const ExprRef &) { return number(1); },
                                 [&](const ExprRef &at) { return elementAt(a, 0, at); }));
  case Op::MinOfTwo:
  case Op::MaxOfTwo: {
    ExprRef wins = binary(e->op == Op::MinOfTwo ? Op::LessEqual : Op::GreaterEqual, layOutScalar(a), layOutScalar(b));
    return conditionalOf(bothOf(hasValue(a), eitherOf(negation(hasValue(b)), wins)), layOutScalar(a), layOutScalar(b));
  }
  case Op::HasValue:
    return withFailuresOf(a, hasValue(a));
  case Op::RequireValue:
    return withPrecondition(hasValue(a), layOutScalar(a), e->failureMessage);
  case Op::AfterEvaluating:
    return withFailuresOf(a, layOutScalar(b));
  case Op::Do:
    return wrapInDo(*e, layOutScalar(a));
  default:
    break;
  }
  std::vector<ExprRef> operands;
  for (const ExprRef &operand : e->operands)
    operands.push_back(layOutScalar(operand));
  return withOperands(e, std::move(operands));
}

ExprRef ValueLayout::layOutScalar(const ExprRef &e) {
  if (e->constant)
    return e->constant->empty() ? number(0) : foldIfConstant(e);
  if (auto known = scalarCache.find(e.get()); known != scalarCache.end())
    return known->second.second;
  ExprRef result = withSourceRange(computeScalar(e), e->range);
  scalarCache[e.get()] = {e, result};
  return result;
}

} // namespace tenon::ir
