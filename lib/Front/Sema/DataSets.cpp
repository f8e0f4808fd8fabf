//===- DataSets.cpp - Sets as rows of flags -------------------------------===//

#include "DataValues.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static uint32_t flagCountOf(const DataType &set) {
  return set.named->types.front().size;
}

void DataTyper::countFlags(const DataType &type) const {
  if (!type.isSet())
    return;
  allFlags += flagCountOf(type);
  if (!widestSet.isSet() || flagCountOf(type) > flagCountOf(widestSet))
    widestSet = type;
}

DataExprRef DataTyper::read(const DataTarget &place, uint32_t component) const {
  if (!place.type.isSet() || !viewed || viewed->range.Start != place.range.Start) {
    countFlags(place.type);
    return valueAt(place, component);
  }
  return retyped(valueAt(elementOf(memberOf(place, 0), numberValue(0)), component), place.type);
}

DataExprRef DataTyper::viewOfSet(const ast::Expr &e, StringRef user) {
  SaveAndRestore direct(viewed, isa<ast::NameExpr, ast::PathExpr>(e) ? &e : nullptr);
  DataExprRef set = type(e);
  if (!set || set->type.isSet())
    return set;
  diagnostics.error(e.range, user + " needs a set, and this is of type " + toString(set->type))
      .note("a set is declared as in `set<0..3> s = {};`");
  return nullptr;
}

DataExprRef DataTyper::flagAt(const DataExprRef &set, const DataExprRef &position) {
  if (set->op == DataOp::Element)
    return element(set->variable, set->type.named->types.front(), compute(DataOp::Add, set->operands.front(), position),
                   set->range);
  if (position->isConstant())
    return set->operands[static_cast<size_t>(static_cast<int64_t>(position->constant.numerator))];
  std::vector<DataExprRef> cases;
  for (auto [i, flag] : enumerate(set->operands))
    cases.push_back(bothOf(compute(DataOp::Equal, position, numberValue(int64_t(i))), flag));
  return joinAll(cases, eitherOf);
}

DataExprRef DataTyper::positionOf(const DataExprRef &member, const DataType &set) {
  DataExprRef position = numberValue(0);
  for (auto [scalar, type] : zip(scalarsOf(member), set.named->setOf->scalars()))
    position = compute(DataOp::Add, compute(DataOp::Multiply, constantInt(valueCountOf(type), {}), position),
                       compute(DataOp::Subtract, ordinalOf(scalar), constantInt(type.low, {})));
  return position;
}

static bool isSameView(const DataExpr &a, const DataExpr &b) {
  auto isFixed = [](const DataExpr &set) { return set.op == DataOp::Element && set.operands.front()->isConstant(); };
  return isFixed(a) && isFixed(b) && a.type == b.type && a.variable == b.variable &&
         a.operands.front()->constant == b.operands.front()->constant;
}

/// All values of a finite type in the order of a set's flags, each as its scalars. Equal scalars are made once.
static std::vector<std::vector<DataExprRef>> allValuesOf(const DataType &type) {
  std::vector<std::vector<DataExprRef>> all(1);
  for (const DataType &scalar : type.scalars()) {
    std::vector<DataExprRef> constants;
    for (DynamicAPInt offset(0); offset < valueCountOf(scalar); ++offset)
      constants.push_back(constantFrom(scalar, Rational(scalar.low + offset)));
    for (const std::vector<DataExprRef> &start : std::exchange(all, {}))
      for (const DataExprRef &constant : constants)
        all.emplace_back(start).push_back(constant);
  }
  return all;
}

std::optional<IndexDomain> DataTyper::membersOf(const ast::Expr &e) {
  if (const auto *name = dyn_cast<ast::NameExpr>(&e); name && name->name == "bool") {
    diagnostics.error(e.range, "an index cannot range over `bool`")
        .note("write `[i:0..1]`, and `i == 1` for the truth value");
    return std::nullopt;
  }
  DataExprRef set = viewOfSet(e, "an index without a range");
  if (!set)
    return std::nullopt;
  auto &[last, domain] = lastMembers[&e];
  if (last && isSameView(*last, *set))
    return domain;
  last = set;
  domain = {};
  const DataType &type = *set->type.named->setOf;
  int64_t flag = 0;
  for (std::vector<DataExprRef> &scalars : allValuesOf(type))
    domain.listed.push_back({fromScalars(type, std::move(scalars)), {}, flagAt(set, numberValue(flag++))});
  return domain;
}

DataExprRef DataTyper::setLiteral(const ast::ListExpr &e, const DataType &type) {
  countFlags(type);
  std::vector<DataExprRef> flags(flagCountOf(type), truthValue(false)), tests{truthValue(true)};
  for (const ast::Expr *item : e.items) {
    DataExprRef value = typeAs(*item, *type.named->setOf, "a member of this set");
    if (!value)
      return nullptr;
    DataExprRef position = positionOf(value, type);
    if (isSurely(false, tests.emplace_back(dependingOn(position, isWithin(value, *type.named->setOf)))) &&
        !defersFailures)
      return reject(item->range, "a " + toString(type) + " cannot hold this value");
    for (auto [i, flag] : enumerate(flags))
      flag = eitherOf(flag, compute(DataOp::Equal, position, numberValue(int64_t(i))));
  }
  return finish(
      providedThat(joinAll(tests, bothOf), fromScalars(type, std::move(flags)), "a value does not fit into its set"),
      e.range);
}

DataExprRef DataTyper::sizeOfSet(const ast::UnaryExpr &e) {
  DataExprRef set = viewOfSet(*e.operand, "'#'");
  if (!set)
    return nullptr;
  countFlags(set->type);
  std::vector<DataExprRef> ones;
  for (uint32_t flag = 0; flag < flagCountOf(set->type); ++flag)
    ones.push_back(ordinalOf(flagAt(set, numberValue(flag))));
  return placed(joinAll(ones, std::bind_front(&DataTyper::compute, this, DataOp::Add)), e.range);
}

/// `x in {a, b}` needs no type of sets.
DataExprRef DataTyper::isListed(const ast::BinaryExpr &e) {
  const auto &items = cast<ast::ListExpr>(e.rhs)->items;
  // In `ack in {a, b}`, an item says which enumeration is meant.
  DataExprRef example;
  const auto *typed = find_if_not(items, [&](const ast::Expr *item) { return lacksType(*item); });
  if (lacksType(*e.lhs) && typed != items.end())
    example = names.withoutSteps([&] { return type(**typed); });
  DataExprRef value = type(*e.lhs, example ? &example->type : nullptr);
  if (!value)
    return nullptr;
  std::vector<DataExprRef> tests{dependingOn(value, truthValue(false))};
  for (const ast::Expr *item : items) {
    DataExprRef other = type(*item, &value->type);
    if (!other || !tests.emplace_back(comparison(DataOp::Equal, item->range, value, other)))
      return nullptr;
  }
  return placed(joinAll(tests, std::bind_front(&DataTyper::compute, this, DataOp::BitOr)), e.range);
}

DataExprRef DataTyper::membership(const ast::BinaryExpr &e) {
  if (isa<ast::ListExpr>(e.rhs))
    return isListed(e);
  auto view = [&] { return viewOfSet(*e.rhs, "'in'"); };
  DataExprRef set = lacksType(*e.lhs) ? names.withoutSteps(view) : nullptr;
  if (!set && lacksType(*e.lhs))
    return nullptr;
  DataExprRef value = type(*e.lhs, set ? &*set->type.named->setOf : nullptr);
  set = view();
  value = set ? convert(value, *set->type.named->setOf, "a member of this set") : nullptr;
  if (!value)
    return nullptr;
  DataExprRef holds = isWithin(value, *set->type.named->setOf);
  if (!isSurely(false, holds))
    holds = bothOf(holds, flagAt(set, positionOf(value, set->type)));
  return placed(dependingOn(value, dependingOn(flagAt(set, numberValue(0)), holds)), e.range);
}

DataExprRef DataTyper::setOperation(ast::BinaryOperator op, SMRange opRange, const DataExprRef &lhs,
                                    const DataExprRef &rhs) {
  using Ast = ast::BinaryOperator;
  if (lhs->type != rhs->type || !is_contained({Ast::BitOr, Ast::BitAnd, Ast::Subtract, Ast::LessEqual}, op)) {
    diagnostics
        .error(opRange,
               "this operator cannot be applied to the types " + toString(lhs->type) + " and " + toString(rhs->type))
        .note("two sets of one type have `|`, `&`, `-`, `<=`, `==` and `!=`; `s += x;` adds one member");
    return nullptr;
  }
  std::vector<DataExprRef> flags;
  for (auto [left, right] : zip(scalarsOf(lhs), scalarsOf(rhs)))
    flags.push_back(compute(op == Ast::BitOr ? DataOp::BitOr : DataOp::BitAnd, left,
                            op == Ast::BitOr || op == Ast::BitAnd ? right : negation(right)));
  return placed(op == Ast::LessEqual ? negation(joinAll(flags, eitherOf)) : fromScalars(lhs->type, std::move(flags)),
                {lhs->range.Start, rhs->range.End});
}

} // namespace tenon
