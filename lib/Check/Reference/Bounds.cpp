//===- Bounds.cpp - The values that an index may have ---------------------===//

#include "UseFinder.h"

using namespace llvm;

namespace tenon::reference {

static constexpr int64_t MaxIndexValues = 65536;

/// If the call is to a `def` macro, visits the macro's body in the scope of its parameters and returns true.
bool Machine::UseFinder::tryExpandMacro(const ast::CallExpr &call, function_ref<void(const ast::Expr &)> visit) {
  const auto *macro = file.find<ast::MacroDefinition>(call.callee.name);
  if (!macro)
    return false;
  Frame frame{.node = macro->value, .visibility = Frame::Visibility::File};
  for (auto [formal, argument] : zip(macro->formals, call.arguments))
    frame.locals.push_back(boundedVariable(*argument, formal, *commonType(&intType(), typeOf(*argument))));
  withNewScope([&] {
    machine.thread.frames.back() = std::move(frame);
    visit(*macro->value);
  });
  return true;
}

/// Returns the type of an expression, or null. Arithmetic gives an unbounded `int`, whatever the ranges of its
/// operands.
const Type *Machine::UseFinder::typeOf(const ast::Expr &e) {
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    return typeOf(*paren->inner);
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e); choice && !machine.typeOf(e))
    return commonType(typeOf(*choice->whenTrue), typeOf(*choice->whenFalse));
  const Type *type = stripOption(machine.typeOf(e));
  if (!type && isa<ast::NameExpr, ast::LabelConstantExpr>(e))
    return machine.resolveLabel(machine.evaluateStatically(e), e.range.Start).type;
  if (const auto *call = dyn_cast<ast::CallExpr>(&e))
    tryExpandMacro(*call, [&](const ast::Expr &body) { type = typeOf(body); });
  return type && type->kind == Type::Kind::Int && !isa<ast::NameExpr, ast::PathExpr, ast::PartExpr>(e) ? &intType()
                                                                                                       : type;
}

std::vector<Datum> Machine::UseFinder::valuesOf(const ast::Expr &index, bool isChannel) {
  if (std::optional<Datum> value = machine.constantValueOf(index))
    return {*value};
  const Type *type = typeOf(index);
  Bounds bounds = boundsOf(index);
  std::vector<Datum> values;
  bool areMany = !bounds || bounds->second - bounds->first > MaxIndexValues;
  if (areMany && isChannel)
    values = file.channelIndices();
  else if (areMany)
    file.giveUp("the index of a label has too many values");
  else
    for (Integer value = bounds->first; value <= bounds->second; ++value)
      values.push_back(Datum::ofNumber(value, type ? *type : intType()));
  return values;
}

Domain Machine::UseFinder::domainByTypes(const ast::IndexSpec &index) {
  if (const auto *listed = dyn_cast_or_null<ast::ListExpr>(index.setVariable())) {
    const Type &member = machine.containerTypeOf(index)->element();
    Bounds all = hull(to_vector(map_range(listed->items, [&](const ast::Expr *item) { return boundsOf(*item); })));
    return all && member.kind == Type::Kind::Int ? Domain(file.rangeType(all->first, all->second))
                                                 : Domain::unknown(member);
  }
  if (const Type *all = index.setVariable() ? typeOf(*index.low) : nullptr)
    return all->setElementType ? Domain(*all->setElementType) : Domain::unknown(all->element());
  Bounds low = index.high ? boundsOf(*index.low) : std::nullopt, high = low ? boundsOf(*index.high) : std::nullopt;
  if (index.high && !high)
    return Domain::unknown();
  Domain all = high ? Domain(file.rangeType(low->first, high->second)) : machine.domainOf(index, {});
  return all.size() > MaxIndexValues ? Domain::unknown(*all[0].type) : all;
}

Machine::UseFinder::Bounds Machine::UseFinder::hull(ArrayRef<Bounds> all) {
  if (all.empty() || is_contained(all, std::nullopt))
    return std::nullopt;
  auto [low, high] = *all.front();
  for (const Bounds &one : all) {
    low = std::min(low, one->first);
    high = std::max(high, one->second);
  }
  return std::pair(low, high);
}

Machine::UseFinder::Bounds Machine::UseFinder::boundsOf(const ast::Expr &e) {
  if (Datum value = machine.resolveLabel(machine.constantValueOf(e).value_or(Datum()), e.range.Start);
      value.kind == Datum::Kind::Number)
    return std::pair(value.number.numerator, value.number.numerator);
  if (const Type *type = typeOf(e);
      type && (type->kind != Type::Kind::Int || isa<ast::NameExpr, ast::PathExpr, ast::PartExpr>(e)))
    return type->bounds;
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    return boundsOf(*paren->inner);
  if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e))
    return boundsOf(binary->op, boundsOf(*binary->lhs), boundsOf(*binary->rhs));
  if (const auto *call = dyn_cast<ast::CallExpr>(&e))
    return boundsOf(*call);
  if (const auto *aggregate = dyn_cast<ast::QuantifierExpr>(&e))
    return aggregate->otherwise ? hull({boundsOf(*aggregate), boundsOf(*aggregate->otherwise)}) : boundsOf(*aggregate);
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e)) {
    if (std::optional<Datum> known = machine.constantValueOf(*choice->condition))
      return boundsOf(isTrue(known->number) ? *choice->whenTrue : *choice->whenFalse);
    return hull({boundsOf(*choice->whenTrue), boundsOf(*choice->whenFalse)});
  }
  const auto *unary = dyn_cast<ast::UnaryExpr>(&e);
  if (const Type *set = unary && unary->op == ast::UnaryOperator::Size ? machine.typeOf(*unary->operand) : nullptr)
    return std::pair(Integer(0), Integer(set->size));
  Bounds operand = unary ? boundsOf(*unary->operand) : std::nullopt;
  if (operand && unary->op == ast::UnaryOperator::Complement)
    return std::pair(-operand->second - 1, -operand->first - 1);
  return operand && unary->op == ast::UnaryOperator::Minus ? std::pair(-operand->second, -operand->first) : operand;
}

/// Returns the bounds of a power, by repeated multiplication of the base's bounds.
Machine::UseFinder::Bounds Machine::UseFinder::boundsOfPowers(const Bounds &base, const Bounds &exponent) {
  constexpr int64_t MaxExponent = 4096;
  if (!exponent || exponent->second > MaxExponent)
    return std::nullopt;
  Bounds product = std::pair(Integer(1), Integer(1)), all = product;
  for (Integer factors(1); factors <= exponent->second; ++factors) {
    product = boundsOf(ast::BinaryOperator::Multiply, product, base);
    all = factors <= exponent->first ? product : hull({all, product});
  }
  return all;
}

/// Returns the interval of a bitwise operator's result. `a & b` lies in 0..b if b is nonnegative. In all other cases,
/// the result has no more bits than the operands.
Machine::UseFinder::Bounds Machine::UseFinder::boundsOfBitwise(ast::BinaryOperator op, const Bounds &left,
                                                               const Bounds &right) {
  Bounds masked;
  for (const Bounds &mask : {left, right})
    if (op == ast::BinaryOperator::BitAnd && mask && mask->first >= 0 && (!masked || mask->second < masked->second))
      masked = std::pair(Integer(0), mask->second);
  Bounds both = hull({left, right});
  if (masked || !both)
    return masked;
  Integer limit(1);
  while (limit <= both->second || limit <= -both->first)
    limit *= 2;
  return std::pair(both->first < 0 ? -limit : Integer(0), limit - 1);
}

Machine::UseFinder::Bounds Machine::UseFinder::boundsOf(ast::BinaryOperator op, const Bounds &left,
                                                        const Bounds &right) {
  using Op = ast::BinaryOperator;
  auto magnitude = [](const Bounds &bounds) { return std::max(abs(bounds->first), abs(bounds->second)); };
  if (op == Op::Remainder && (left || right)) {
    Integer most = right ? std::max(magnitude(right) - 1, Integer(0)) : magnitude(left);
    return std::pair(left && left->first >= 0 ? Integer(0) : -most, left ? std::min(most, magnitude(left)) : most);
  }
  if (op == Op::Divide && left && (!right || right->first != right->second || right->first <= 0))
    return std::pair(-magnitude(left), magnitude(left));
  if (op == Op::Power)
    return boundsOfPowers(left, right);
  if (op == Op::ShiftLeft)
    return boundsOf(Op::Multiply, left, boundsOfPowers(std::pair(Integer(2), Integer(2)), right));
  if (op == Op::ShiftRight)
    return hull({left, std::pair(Integer(0), Integer(0))});
  if (op == Op::BitAnd || op == Op::BitOr || op == Op::BitXor)
    return boundsOfBitwise(op, left, right);
  if (!left || !right || !is_contained({Op::Add, Op::Subtract, Op::Multiply, Op::Divide}, op))
    return std::nullopt;
  std::vector<Bounds> corners;
  for (const Integer &a : {left->first, left->second})
    for (const Integer &b : {right->first, right->second}) {
      Integer value = apply(op, Datum::ofNumber(a, intType()), Datum::ofNumber(b, intType()))->number.numerator;
      corners.emplace_back(std::pair(value, value));
    }
  return hull(corners);
}

/// Returns the bounds of a call. For a function of type `int`, they are the hull of its `return` values.
Machine::UseFinder::Bounds Machine::UseFinder::boundsOf(const ast::CallExpr &e) {
  std::vector<Bounds> results;
  if (tryExpandMacro(e, [&](const ast::Expr &body) { results.push_back(boundsOf(body)); }))
    return results.front();
  if (!e.label)
    return boundsOf(*e.arguments.front());
  if (machine.resolveBuiltin(*e.label) == Builtin::MinOrMax)
    return hull({boundsOf(*e.arguments.front()), boundsOf(*e.arguments.back())});
  if (const Type *declared = stripOption(machine.typeOf(e)); declared && declared->bounds)
    return declared->bounds;
  if (machine.resolveBuiltin(*e.label) == Builtin::Any) {
    Bounds low = boundsOf(*e.arguments.front()), high = boundsOf(*e.arguments.back());
    return low && high ? Bounds({low->first, high->second}) : std::nullopt;
  }
  if (machine.resolveBuiltin(*e.label) != Builtin::None)
    return std::nullopt;
  visitCall(*e.label, e.arguments, &results);
  return hull(results);
}

Machine::UseFinder::Bounds Machine::UseFinder::boundsOf(const ast::QuantifierExpr &e) {
  std::vector<Bounds> terms;
  bool mayLackTerms = false, isCounted = true;
  forEachExpansion(e.indices, Variable::Lifetime::Constant, [&] {
    terms.push_back(boundsOf(*e.operand));
    for (const ast::IndexSpec &index : e.indices) {
      mayLackTerms |= index.setVariable() || index.filter || machine.hasVariableBounds(index);
      isCounted &= machine.findVariable(index.variable->name)->isConstant();
    }
    return true;
  });
  std::pair zero(Integer(0), Integer(0));
  if (terms.empty())
    return zero;
  if (e.word >= ast::QuantifierExpr::Word::Min || !hull(terms))
    return hull(terms);
  if (!isCounted)
    return std::nullopt;
  std::pair sum = zero;
  for (Bounds &term : terms) {
    if (mayLackTerms)
      term = hull({term, zero});
    sum = {sum.first + term->first, sum.second + term->second};
  }
  return sum;
}

Variable Machine::UseFinder::variableWithUnknownValue(const ast::Identifier &name, const Type &type) {
  return {&name, Datum::filledWithKind(type, Datum::Kind::Undefined)};
}

/// Returns a variable of this type that holds what is known about the expression: its constant value, or else its
/// bounds.
Variable Machine::UseFinder::boundedVariable(const ast::Expr &e, const ast::Identifier &name, const Type &type) {
  if (type.isCompound())
    return variableWithUnknownValue(name, type);
  if (std::optional<Datum> value = machine.constantValueOf(e, &type); value && convert(*value, type))
    return {&name, *convert(*value, type), Variable::Lifetime::Constant};
  Bounds bounds = type.kind == Type::Kind::Int ? boundsOf(e) : std::nullopt;
  bool fits = bounds && hull({bounds, type.bounds}) == type.bounds;
  return variableWithUnknownValue(name, fits ? file.rangeType(bounds->first, bounds->second) : type);
}

/// Updates the interval of an assigned variable, in a function without loops. After an assignment within an `if`, the
/// new interval also includes the old one.
void Machine::UseFinder::updateBoundsOnAssignment(const ast::SimpleStatement &assignment) {
  StringRef name = assignment.target->parts.front().name;
  const ast::Identifier &declared = *machine.findVariable(name)->name;
  const Type *type = machine.findVariable(name)->value.type;
  if (type->kind == Type::Kind::Int) {
    Bounds old = boundsOf(ast::NameExpr(declared));
    Bounds bounds = assignment.value ? boundsOf(*assignment.value) : std::pair(Integer(1), Integer(1));
    if (assignment.op)
      bounds = boundsOf(*assignment.op, old, bounds);
    if (&machine.thread.frames.end()[-2] != machine.innermostCall())
      bounds = hull({old, bounds});
    type = bounds ? &file.rangeType(bounds->first, bounds->second) : &intType();
  }
  const_cast<Variable &>(*machine.findVariable(name)) = variableWithUnknownValue(declared, *type);
}

/// Whether the outermost operator of an expression can fail, judging by the types of its operands.
bool Machine::UseFinder::mayFail(const ast::Expr &e) {
  using Op = ast::BinaryOperator;
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  const auto *part = dyn_cast<ast::PartExpr>(&e);
  ArrayRef<ast::PathStep> steps = path ? path->steps : part ? part->steps : ArrayRef<ast::PathStep>();
  for (auto [i, step] : enumerate(steps))
    if (step.index) {
      const Type *array = path ? machine.typeOf(path->root, steps.take_front(i))
                               : machine.typeOf(ast::PartExpr(e.range, part->whole, steps.take_front(i)));
      Bounds inside = std::pair(Integer(0), Integer(array ? array->size : 0) - 1);
      if (hull({inside, boundsOf(*step.index)}) != inside)
        return true;
    }
  const auto *binary = dyn_cast<ast::BinaryExpr>(&e);
  if (binary && isShiftOrPower(binary->op)) {
    Bounds count = boundsOf(*binary->rhs);
    return !count || count->first < 0;
  }
  return binary && (binary->op == Op::Divide || binary->op == Op::Remainder) &&
         !isTrue(machine.constantValueOf(*binary->rhs).value_or(Datum()).number);
}

/// Whether evaluating an argument cannot fail, and gives the same value throughout a call with these effects. In a
/// component with operations, top-level variables are not stable, since an operation may change them between two steps.
bool Machine::UseFinder::isStableDuringCall(const ast::Expr &e, const Effects &during) {
  if (machine.constantValueOf(e))
    return true;
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  if (StringRef root = name ? name->name : path ? path->root.name : ""; !root.empty()) {
    const Variable *own = machine.findVariable(root);
    bool isAtTop = any_of(machine.thread.variables, [&](const Variable &variable) { return &variable == own; });
    if (((isAtTop || (!own && isAtomic)) && is_contained(during.assignedNonLocals, root)) ||
        (isAtTop && !isAtomic && !machine.instance->operations.empty()))
      return false;
  }
  if (mayFail(e))
    return false;
  return isa<ast::QuantifierExpr>(e) ||
         all_of(subexpressionsOf(e), [&](const ast::Expr *operand) { return isStableDuringCall(*operand, during); });
}

} // namespace tenon::reference
