//===- Bounds.cpp - The values that an index may have ---------------------===//

#include "UseFinder.h"

using namespace llvm;

namespace tenon::reference {

/// If the call is that of a `def`, this visits its expression in the scope of its parameters.
bool Machine::UseFinder::expandsMacro(const ast::CallExpr &call, function_ref<void(const ast::Expr &)> visit) {
  const auto *macro = file.find<ast::MacroDefinition>(call.callee.name);
  if (!macro)
    return false;
  Frame frame{.node = macro->value, .sight = Frame::Sight::File};
  for (auto [formal, argument] : zip(macro->formals, call.arguments))
    frame.locals.push_back(standingFor(*argument, formal, *commonType(&intType(), typeOf(*argument))));
  within([&] {
    machine.thread.frames.back() = std::move(frame);
    visit(*macro->value);
  });
  return true;
}

/// Arithmetic gives an `int`, whatever the ranges of its operands are.
const Type *Machine::UseFinder::typeOf(const ast::Expr &e) {
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    return typeOf(*paren->inner);
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e); choice && !machine.typeOf(e))
    return commonType(typeOf(*choice->whenTrue), typeOf(*choice->whenFalse));
  const Type *type = machine.typeOf(e);
  if (const auto *call = dyn_cast<ast::CallExpr>(&e))
    expandsMacro(*call, [&](const ast::Expr &body) { type = typeOf(body); });
  return type && type->kind == Type::Kind::Int && !isa<ast::NameExpr, ast::PathExpr>(e) ? &intType() : type;
}

std::vector<Datum> Machine::UseFinder::valuesOf(const ast::Expr &index) {
  constexpr int64_t MaxValues = 65536;
  if (std::optional<Datum> value = machine.constant(index))
    return {*value};
  const Type *type = typeOf(index);
  Bounds bounds = boundsOf(index);
  std::vector<Datum> values;
  if (!bounds || bounds->second - bounds->first > MaxValues)
    file.giveUp("the index of a label has too many values");
  else
    for (Integer value = bounds->first; value <= bounds->second; ++value)
      values.push_back(Datum::ofNumber(value, type ? *type : intType()));
  return values;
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
  if (std::optional<Datum> value = machine.constant(e); value && value->kind == Datum::Kind::Number)
    return std::pair(value->number.numerator, value->number.numerator);
  if (const Type *type = typeOf(e); type && (type->kind != Type::Kind::Int || isa<ast::NameExpr, ast::PathExpr>(e)))
    return type->bounds;
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    return boundsOf(*paren->inner);
  if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e))
    return boundsOf(binary->op, boundsOf(*binary->lhs), boundsOf(*binary->rhs));
  if (const auto *call = dyn_cast<ast::CallExpr>(&e))
    return boundsOf(*call);
  if (const auto *aggregate = dyn_cast<ast::QuantifierExpr>(&e))
    return boundsOf(*aggregate);
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e)) {
    if (std::optional<Datum> known = machine.constant(*choice->condition))
      return boundsOf(isTrue(known->number) ? *choice->whenTrue : *choice->whenFalse);
    return hull({boundsOf(*choice->whenTrue), boundsOf(*choice->whenFalse)});
  }
  const auto *unary = dyn_cast<ast::UnaryExpr>(&e);
  if (const Type *set = unary && unary->op == ast::UnaryOperator::Size ? machine.typeOf(*unary->operand) : nullptr)
    return std::pair(Integer(0), Integer(set->size));
  Bounds operand = unary ? boundsOf(*unary->operand) : std::nullopt;
  return operand && unary->op == ast::UnaryOperator::Minus ? std::pair(-operand->second, -operand->first) : operand;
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
  if (op == Op::Power && right) {
    Bounds product = std::pair(Integer(1), Integer(1));
    for (Integer factors(0); factors < right->first; ++factors)
      product = boundsOf(Op::Multiply, product, left);
    return product;
  }
  if (!left || !right || !is_contained({Op::ShiftLeft, Op::Add, Op::Subtract, Op::Multiply, Op::Divide}, op))
    return std::nullopt;
  std::vector<Bounds> corners;
  for (const Integer &a : {left->first, left->second})
    for (const Integer &b : {right->first, right->second}) {
      Integer value = apply(op, Datum::ofNumber(a, intType()), Datum::ofNumber(b, intType()))->number.numerator;
      corners.emplace_back(std::pair(value, value));
    }
  return hull(corners);
}

/// A function of type `int` has the bounds of what it returns.
Machine::UseFinder::Bounds Machine::UseFinder::boundsOf(const ast::CallExpr &e) {
  std::vector<Bounds> results;
  if (expandsMacro(e, [&](const ast::Expr &body) { results.push_back(boundsOf(body)); }))
    return results.front();
  if (!e.label)
    return boundsOf(*e.arguments.front());
  if (const Type *declared = machine.typeOf(e); declared && declared->bounds)
    return declared->bounds;
  visitCall(*e.label, e.arguments, &results);
  return hull(results);
}

Machine::UseFinder::Bounds Machine::UseFinder::boundsOf(const ast::QuantifierExpr &e) {
  std::vector<Bounds> terms;
  forEach(e.indices, Variable::Life::Constant, [&] {
    terms.push_back(boundsOf(*e.operand));
    return true;
  });
  if (e.word >= ast::QuantifierExpr::Word::Min || !hull(terms))
    return hull(terms);
  const std::pair zero(Integer(0), Integer(0));
  std::pair sum = zero;
  for (Bounds &term : terms) {
    if (any_of(e.indices, std::mem_fn(&ast::IndexSpec::setVariable)))
      term = hull({term, zero});
    sum = {sum.first + term->first, sum.second + term->second};
  }
  return sum;
}

Variable Machine::UseFinder::unknown(const ast::Identifier &name, const Type &type) {
  return {&name, Datum::filled(type, Datum::Kind::Undefined)};
}

/// A variable of this type that is known to have the value of the expression.
Variable Machine::UseFinder::standingFor(const ast::Expr &e, const ast::Identifier &name, const Type &type) {
  if (type.isCompound())
    return unknown(name, type);
  if (std::optional<Datum> value = machine.constant(e, &type); value && convert(*value, type))
    return {&name, *convert(*value, type), Variable::Life::Constant};
  Bounds bounds = type.kind == Type::Kind::Int ? boundsOf(e) : std::nullopt;
  bool fits = bounds && hull({bounds, type.bounds}) == type.bounds;
  return unknown(name, fits ? file.rangeType(bounds->first, bounds->second) : type);
}

/// In a function without loops, a variable gets the bounds of what is assigned. Within an `if`, it may keep its own.
void Machine::UseFinder::followAssignment(const ast::SimpleStatement &assignment) {
  StringRef name = assignment.target->parts.front().name;
  const ast::Identifier &declared = *machine.find(name)->name;
  const Type *type = machine.find(name)->value.type;
  if (type->kind == Type::Kind::Int) {
    Bounds old = boundsOf(ast::NameExpr(declared));
    Bounds bounds = assignment.value ? boundsOf(*assignment.value) : std::pair(Integer(1), Integer(1));
    if (assignment.op)
      bounds = boundsOf(*assignment.op, old, bounds);
    if (&machine.thread.frames.end()[-2] != machine.activation())
      bounds = hull({old, bounds});
    type = bounds ? &file.rangeType(bounds->first, bounds->second) : &intType();
  }
  const_cast<Variable &>(*machine.find(name)) = unknown(declared, *type);
}

/// Whether an argument cannot fail, and keeps its value during a call. Between the steps of a provider, its operations
/// may change the variables at its top.
bool Machine::UseFinder::isSteady(const ast::Expr &e, const Effects &during) {
  if (machine.constant(e))
    return true;
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  if (StringRef root = name ? name->name : path ? path->root.name : ""; !root.empty()) {
    const Variable *own = machine.find(root);
    bool isAtTop = any_of(machine.thread.variables, [&](const Variable &variable) { return &variable == own; });
    if (((isAtTop || (!own && isAtomic)) && is_contained(during.changed, root)) ||
        (isAtTop && !isAtomic && !machine.instance->operations.empty()))
      return false;
  }
  for (auto [i, step] : enumerate(path ? path->steps : ArrayRef<ast::PathStep>()))
    if (step.index) {
      Bounds inside = std::pair(Integer(0), Integer(machine.typeOf(path->root, path->steps.take_front(i))->size) - 1);
      if (hull({inside, boundsOf(*step.index)}) != inside)
        return false;
    }
  if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e);
      binary && (binary->op == ast::BinaryOperator::Divide || binary->op == ast::BinaryOperator::Remainder))
    if (!isTrue(machine.constant(*binary->rhs).value_or(Datum()).number))
      return false;
  return isa<ast::QuantifierExpr>(e) ||
         all_of(operandsOf(e), [&](const ast::Expr *operand) { return isSteady(*operand, during); });
}

} // namespace tenon::reference
