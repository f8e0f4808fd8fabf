//===- Expressions.cpp - The expressions of C as steps and values ---------===//

#include "Translator.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

bool Translator::hasEffects(ExprId id) {
  if (auto known = effects.find(id); known != effects.end())
    return known->second;
  const Expr &node = program.expr(id);
  bool hasAny = llvm::is_contained({Op::Input, Op::Call, Op::Assign, Op::Store, Op::Primitive, Op::CallThrough,
                                    Op::Statements, Op::Thread},
                                   node.op) ||
                llvm::any_of(node.operands, [&](ExprId operand) { return hasEffects(operand); });
  return effects[id] = hasAny;
}

std::vector<Value> Translator::values(llvm::ArrayRef<ExprId> ids) {
  std::vector<Value> all;
  for (ExprId id : ids) {
    if (hasEffects(id))
      for (Value &earlier : all)
        earlier = writer.snapshot(earlier);
    all.push_back(value(id));
  }
  return all;
}

/// Translates an operand without side effects that is evaluated only if `isEvaluated` holds, such as the `b` of `a && b`. No branch is needed: the condition just guards the operand's error checks.
Value Translator::valueIf(const ExprRef &isEvaluated, ExprId id) {
  llvm::SaveAndRestore within(writer.guard, andOf(writer.guard, isEvaluated));
  return isEvaluated->isConstantBool(false) ? Value() : value(id);
}

Flow Translator::test(ExprId id) {
  const Expr &node = program.expr(id);
  if (node.op == Op::Not) {
    Flow holds = test(node.operands[0]);
    return std::exchange(writer.flow, std::move(holds));
  }
  if ((node.op != Op::And && node.op != Op::Or) || !hasEffects(node.operands[1]))
    return writer.branch(condition(id));
  Flow decided = test(node.operands[0]);
  if (node.op == Op::Or)
    std::swap(writer.flow, decided);
  Flow fails = test(node.operands[1]);
  (node.op == Op::Or ? writer.flow : fails).join(std::move(decided));
  return fails;
}

Value Translator::translateLogical(ExprId id) {
  const Expr &node = program.expr(id);
  if (!hasEffects(node.operands[1])) {
    ExprRef first = condition(node.operands[0]);
    ExprRef second = asCondition(valueIf(node.op == Op::And ? first : notOf(first), node.operands[1]).expr);
    return {asNumber(node.op == Op::And ? andOf(first, second) : orOf(first, second))};
  }
  auto outcome = [](bool holds) { return Value{ir::truth(holds)}; };
  return {asNumber(valueByBranch(id, outcome).expr)};
}

Value Translator::valueByBranch(ExprId tested, llvm::function_ref<Value(bool)> valueFor) {
  Flow other = test(tested);
  Value first = valueFor(true);
  if (other.paths.empty())
    return first;
  std::swap(writer.flow, other);
  Value second = valueFor(false);
  if (other.paths.empty())
    return second;
  ExprRef either = writer.newTemporary(first.expr->type);
  writer.store(either, second.expr);
  std::swap(writer.flow, other);
  writer.store(either, first.expr);
  writer.flow.join(std::move(other));
  first.targets.merge(second.targets);
  return {either, first.targets};
}

Value Translator::choose(const Expr &node) {
  if (hasEffects(node.operands[1]) || hasEffects(node.operands[2]))
    return valueByBranch(node.operands[0], [&](bool holds) { return value(node.operands[holds ? 1 : 2]); });
  ExprRef holds = writer.nameIfCompound(condition(node.operands[0]));
  Value first = valueIf(holds, node.operands[1]), second = valueIf(notOf(holds), node.operands[2]);
  first.targets.merge(second.targets);
  return {conditionalOf(holds, first.expr, second.expr), first.targets};
}

Value Translator::checkInitialized(const CellContent &held) {
  writer.check(held.isSet);
  return lastRead = held.value;
}

/// Reads a variable. No lifetime check is needed, since a variable that is in scope is live.
Value Translator::readVariable(const Expr &node) {
  if (auto argument = frame->arguments.find(node.variable); argument != frame->arguments.end())
    return argument->second;
  writer.beginAccess();
  return checkInitialized(objects.get(objectFor(node.variable), number(0)));
}

/// Translates an assignment. The target's index or pointer is evaluated before the value.
Value Translator::assign(const Expr &node, bool isUsed) {
  std::vector<Value> operands = values(llvm::to_vector(llvm::reverse(node.operands)));
  Value now = isUsed ? writer.snapshot(operands.back()) : operands.back(), before;
  bool givesOld = isUsed && node.isPostfix;
  // Take the result of `x++` from the read that computed `x + 1`. Reading `x` again could see another thread's store.
  if (givesOld)
    before = writer.snapshot(lastRead);
  if (operands.size() == 1) {
    writer.beginAccess();
    objects.put(objectFor(node.variable), number(0), {now});
  } else {
    Value pointer = node.op == Op::Store ? operands[0] : movedBy(addressOf(objectFor(node.variable)), operands[0].expr);
    pointers.store(pointer, node.type, {now});
  }
  return givesOld ? before : now;
}

/// Translates an assignment. For a compound one such as `x += y`, the target's address and `y` are evaluated first. If `x` is atomic, only its read and write then form the atomic section.
Value Translator::update(const Expr &node, bool isUsed) {
  auto withoutConversions = [&](ExprId id) -> const Expr & {
    while (program.expr(id).op == Op::Convert || (program.expr(id).op == Op::NotEqual && program.expr(id).isImplicit))
      id = program.expr(id).operands.front();
    return program.expr(id);
  };
  const Expr &operation = withoutConversions(node.operands.front());
  if (!operation.isCompound || (!node.isAtomic && !hasEffects(operation.operands.back()) && !program.hasThreads))
    return assign(node, isUsed);
  llvm::SmallVector<ExprId> early(llvm::drop_begin(node.operands));
  early.push_back(operation.operands.back());
  std::map<ExprId, Value> known;
  for (ExprId id : early) {
    Value given = writer.snapshot(value(id));
    known[id] = given;
  }
  llvm::SaveAndRestore within(evaluated, std::move(known));
  if (node.isAtomic)
    writer.beginAtomic();
  Value assigned = assign(node, isUsed);
  if (node.isAtomic)
    writer.endAtomic();
  return assigned;
}

Value Translator::compare(const Expr &node, const Value &a, const Value &b) {
  static constexpr ir::Op Comparisons[] = {ir::Op::Less,         ir::Op::LessEqual, ir::Op::Greater,
                                           ir::Op::GreaterEqual, ir::Op::Equal,     ir::Op::NotEqual};
  ir::Op op = Comparisons[static_cast<size_t>(node.op) - static_cast<size_t>(Op::Less)];
  if (node.op < Op::Equal && program.expr(node.operands[0]).type.isPointer())
    return {asNumber(compute(op, pointers.distance(a, b), number(0)))};
  if (program.expr(node.operands[0]).type.isPointer())
    pointers.checkComparable(a, b);
  return {asNumber(compute(op, a.expr, b.expr))};
}

/// Translates an operator whose operands have all been evaluated.
Value Translator::applyOperator(ExprId id, llvm::ArrayRef<Value> operands) {
  const Expr &node = program.expr(id);
  if (node.op == Op::Call || node.op == Op::CallThrough || node.op == Op::Primitive) {
    llvm::SaveAndRestore here(writer.place, node.source.range.isValid() ? node.source.range : writer.place);
    llvm::SaveAndRestore within(context, facts.within(context, id));
    if (node.op == Op::Call)
      return invoke(node.callee, operands, node.isDiscarded ? Result::Dropped : Result::Required);
    return node.op == Op::CallThrough ? callThrough(node, operands) : primitive(node, operands);
  }
  const Value &a = operands.front(), &b = operands.back();
  for (auto [operand, given] : llvm::zip(node.operands, operands))
    if (!program.expr(operand).type.isPointer() && isThreadId(given) &&
        (node.op != Op::Convert || node.type.width != 64))
      writer.abandonTranslation("the use of a thread's identity");
  switch (node.op) {
  case Op::Element:
    return checkInitialized(pointers.load(movedBy(addressOf(objectFor(node.variable)), a.expr), node.type));
  case Op::Load:
    return checkInitialized(pointers.load(a, node.type));
  case Op::Offset:
    return pointers.offset(a, b.expr, node);
  case Op::Distance:
    pointers.checkIsArray(b, program.expr(node.operands[0]).type.pointee, differenceOf(a.expr, b.expr),
                          /*isStep=*/true);
    return {compute(ir::Op::Divide, pointers.distance(a, b), number(node.constant))};
  case Op::Index:
    if (pointers.checksBounds())
      writer.check(andOf(isAtMost(number(0), a.expr), isLess(a.expr, b.expr)));
    return a;
  case Op::Not:
    return {asNumber(notOf(asCondition(a.expr)))};
  case Op::Complement:
    return {integers.complement(a.expr, node.type)};
  case Op::Convert:
    return convert(a, program.expr(node.operands[0]).type, node.type);
  case Op::Negate:
    return {integers.apply(node, number(0), a.expr)};
  default:
    assert(node.op >= Op::Add && node.op <= Op::NotEqual && "mutants and floating point are not translated");
    return node.op >= Op::Less ? compare(node, a, b) : Value{integers.apply(node, a.expr, b.expr)};
  }
}

/// Converts a value. Pointers are encoded as numbers that differ from real addresses. So a conversion between a pointer and an integer is checked to involve only a 32-bit value, which points to no object.
Value Translator::convert(const Value &given, ScalarType from, ScalarType to) {
  if ((from.isPointer() && to.isPointer()) || (isThreadId(given) && to.width == 64))
    return given;
  if (to.width > 1 && (from.isPointer() || to.isPointer()))
    writer.check(isBetween(given.expr, INT32_MIN, INT32_MAX));
  return {integers.convert(given.expr, from, to)};
}

Value Translator::value(ExprId id, bool isUsed) {
  if (!visit())
    return {};
  if (auto known = evaluated.find(id); known != evaluated.end())
    return known->second;
  const Expr &node = program.expr(id);
  switch (node.op) {
  case Op::Constant:
    return {integers.constant(node.type, node.constant)};
  case Op::Variable:
    return readVariable(node);
  case Op::Address:
    return addressOf(objectFor(node.variable));
  case Op::Input:
    return {integers.input(node.input, node.type)};
  case Op::And:
  case Op::Or:
    return translateLogical(id);
  case Op::Conditional:
    return choose(node);
  case Op::Assign:
  case Op::Store:
    return update(node, isUsed);
  case Op::Statements:
    execute(static_cast<StmtId>(node.constant));
    return {};
  case Op::Thread:
    return threadPrimitive(node);
  case Op::Comma:
    value(node.operands[0], /*isUsed=*/false);
    return value(node.operands[1], isUsed);
  default:
    std::vector<Value> operands = values(node.operands);
    return writer.isReached() ? applyOperator(id, operands) : Value();
  }
}

} // namespace tenon::seq::lowering
