//===- Expressions.cpp - The expressions of C as steps and values ---------===//

#include "Translator.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

bool Translator::hasEffects(ExprId id) {
  if (auto known = hasEffectsCache.find(id); known != hasEffectsCache.end())
    return known->second;
  const Expr &node = program.expr(id);
  bool hasAny = llvm::is_contained({Op::Input, Op::Call, Op::Assign, Op::Store, Op::Primitive, Op::IndirectCall,
                                    Op::StatementExpression, Op::ThreadOperation},
                                   node.op) ||
                llvm::any_of(node.operands, [&](ExprId operand) { return hasEffects(operand); });
  return hasEffectsCache[id] = hasAny;
}

std::vector<Value> Translator::translateOperands(llvm::ArrayRef<ExprId> ids) {
  std::vector<Value> all;
  for (ExprId id : ids) {
    if (hasEffects(id))
      for (Value &earlier : all)
        earlier = writer.snapshot(earlier);
    all.push_back(translateExpr(id));
  }
  return all;
}

/// Translates an operand without side effects that is evaluated only if `isEvaluated` holds, such as the `b` of `a &&
/// b`. No branch is needed: the condition just guards the operand's error checks.
Value Translator::translateGuardedOperand(const ExprRef &isEvaluated, ExprId id) {
  llvm::SaveAndRestore within(writer.guard, andOf(writer.guard, isEvaluated));
  return isEvaluated->isConstantBool(false) ? Value() : translateExpr(id);
}

PathSet Translator::branchOnCondition(ExprId id) {
  const Expr &node = program.expr(id);
  if (node.op == Op::Not) {
    PathSet holds = branchOnCondition(node.operands[0]);
    return std::exchange(writer.flow, std::move(holds));
  }
  if ((node.op != Op::And && node.op != Op::Or) || !hasEffects(node.operands[1]))
    return writer.branch(translateCondition(id));
  PathSet decided = branchOnCondition(node.operands[0]);
  if (node.op == Op::Or)
    std::swap(writer.flow, decided);
  PathSet fails = branchOnCondition(node.operands[1]);
  (node.op == Op::Or ? writer.flow : fails).join(std::move(decided));
  return fails;
}

Value Translator::translateLogical(ExprId id) {
  const Expr &node = program.expr(id);
  if (!hasEffects(node.operands[1])) {
    ExprRef first = translateCondition(node.operands[0]);
    ExprRef second =
        asCondition(translateGuardedOperand(node.op == Op::And ? first : notOf(first), node.operands[1]).expr);
    return {asNumber(node.op == Op::And ? andOf(first, second) : orOf(first, second))};
  }
  auto outcome = [](bool holds) { return Value{ir::boolLiteral(holds)}; };
  return {asNumber(selectValueByBranching(id, outcome).expr)};
}

Value Translator::selectValueByBranching(ExprId tested, llvm::function_ref<Value(bool)> valueFor) {
  PathSet other = branchOnCondition(tested);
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
  first.pointsTo.merge(second.pointsTo);
  return {either, first.pointsTo};
}

Value Translator::translateConditional(const Expr &node) {
  if (hasEffects(node.operands[1]) || hasEffects(node.operands[2]))
    return selectValueByBranching(node.operands[0],
                                  [&](bool holds) { return translateExpr(node.operands[holds ? 1 : 2]); });
  ExprRef holds = writer.snapshotIfCompound(translateCondition(node.operands[0]));
  Value first = translateGuardedOperand(holds, node.operands[1]),
        second = translateGuardedOperand(notOf(holds), node.operands[2]);
  first.pointsTo.merge(second.pointsTo);
  return {conditionalOf(holds, first.expr, second.expr), first.pointsTo};
}

Value Translator::checkInitialized(const ScalarContent &held) {
  writer.check(held.isInitialized);
  return lastRead = held.value;
}

/// Reads a variable. No lifetime check is needed, since a variable that is in scope is live.
Value Translator::readVariable(const Expr &node) {
  if (auto argument = frame->arguments.find(node.variable); argument != frame->arguments.end())
    return argument->second;
  writer.beginAccess();
  return checkInitialized(objects.readScalar(objectFor(node.variable), number(0)));
}

/// Translates an assignment. The target's index or pointer is evaluated before the value.
Value Translator::translatePlainAssignment(const Expr &node, bool isUsed) {
  std::vector<Value> operands = translateOperands(llvm::to_vector(llvm::reverse(node.operands)));
  Value now = isUsed ? writer.snapshot(operands.back()) : operands.back(), before;
  bool givesOld = isUsed && node.isPostfix;
  // Take the result of `x++` from the read that computed `x + 1`. Reading `x` again could see another thread's store.
  if (givesOld)
    before = writer.snapshot(lastRead);
  if (operands.size() == 1) {
    writer.beginAccess();
    objects.writeScalar(objectFor(node.variable), number(0), {now});
  } else {
    Value pointer = node.op == Op::Store ? operands[0] : movedBy(addressOf(objectFor(node.variable)), operands[0].expr);
    pointers.store(pointer, node.type, {now});
  }
  return givesOld ? before : now;
}

/// Translates an assignment. For a compound one such as `x += y`, the target's address and `y` are evaluated first. If
/// `x` is atomic, only its read and write then form the atomic section.
Value Translator::translateAssignment(const Expr &node, bool isUsed) {
  auto withoutConversions = [&](ExprId id) -> const Expr & {
    while (program.expr(id).op == Op::Convert || (program.expr(id).op == Op::NotEqual && program.expr(id).isImplicit))
      id = program.expr(id).operands.front();
    return program.expr(id);
  };
  const Expr &operation = withoutConversions(node.operands.front());
  if (!operation.isInCompoundAssignment ||
      (!node.isAtomic && !hasEffects(operation.operands.back()) && !program.hasThreads))
    return translatePlainAssignment(node, isUsed);
  llvm::SmallVector<ExprId> early(llvm::drop_begin(node.operands));
  early.push_back(operation.operands.back());
  std::map<ExprId, Value> known;
  for (ExprId id : early) {
    Value given = writer.snapshot(translateExpr(id));
    known[id] = given;
  }
  llvm::SaveAndRestore within(evaluatedOperands, std::move(known));
  if (node.isAtomic)
    writer.beginAtomic();
  Value assigned = translatePlainAssignment(node, isUsed);
  if (node.isAtomic)
    writer.endAtomic();
  return assigned;
}

Value Translator::compare(const Expr &node, const Value &a, const Value &b) {
  static constexpr ir::Op Comparisons[] = {ir::Op::Less,         ir::Op::LessEqual, ir::Op::Greater,
                                           ir::Op::GreaterEqual, ir::Op::Equal,     ir::Op::NotEqual};
  ir::Op op = Comparisons[static_cast<size_t>(node.op) - static_cast<size_t>(Op::Less)];
  if (node.op < Op::Equal && program.expr(node.operands[0]).type.isPointer())
    return {asNumber(makeBinaryExpr(op, pointers.distance(a, b), number(0)))};
  if (program.expr(node.operands[0]).type.isPointer())
    pointers.checkComparable(a, b);
  return {asNumber(makeBinaryExpr(op, a.expr, b.expr))};
}

/// Translates an operator whose operands have all been evaluated.
Value Translator::applyOperator(ExprId id, llvm::ArrayRef<Value> operands) {
  const Expr &node = program.expr(id);
  if (node.op == Op::Call || node.op == Op::IndirectCall || node.op == Op::Primitive) {
    llvm::SaveAndRestore here(writer.currentSourceRange,
                              node.source.range.isValid() ? node.source.range : writer.currentSourceRange);
    llvm::SaveAndRestore within(context, facts.nestedContext(context, id));
    if (node.op == Op::Call)
      return inlineCall(node.callee, operands, node.isResultDiscarded ? ResultUse::Dropped : ResultUse::Required);
    return node.op == Op::IndirectCall ? translateIndirectCall(node, operands) : translatePrimitive(node, operands);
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
  case Op::PointerDifference:
    pointers.checkIsArray(b, program.expr(node.operands[0]).type.pointee, differenceOf(a.expr, b.expr),
                          /*isStep=*/true);
    return {makeBinaryExpr(ir::Op::Divide, pointers.distance(a, b), number(node.constant))};
  case Op::CheckedIndex:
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
    return {integers.translateOperator(node, number(0), a.expr)};
  default:
    assert(node.op >= Op::Add && node.op <= Op::NotEqual && "mutants and floating point are not translated");
    return node.op >= Op::Less ? compare(node, a, b) : Value{integers.translateOperator(node, a.expr, b.expr)};
  }
}

/// Converts a value. Pointers are encoded as numbers that differ from real addresses. So a conversion between a pointer
/// and an integer is checked to involve only a 32-bit value, which points to no object.
Value Translator::convert(const Value &given, ScalarType from, ScalarType to) {
  if ((from.isPointer() && to.isPointer()) || (isThreadId(given) && to.width == 64))
    return given;
  if (to.width > 1 && (from.isPointer() || to.isPointer()))
    writer.check(isBetween(given.expr, INT32_MIN, INT32_MAX));
  return {integers.convert(given.expr, from, to)};
}

Value Translator::translateExpr(ExprId id, bool isUsed) {
  if (!countNodeIfReachable())
    return {};
  if (auto known = evaluatedOperands.find(id); known != evaluatedOperands.end())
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
    return {integers.readInput(node.input, node.type)};
  case Op::And:
  case Op::Or:
    return translateLogical(id);
  case Op::Conditional:
    return translateConditional(node);
  case Op::Assign:
  case Op::Store:
    return translateAssignment(node, isUsed);
  case Op::StatementExpression:
    execute(static_cast<StmtId>(node.constant));
    return {};
  case Op::ThreadOperation:
    return translateThreadPrimitive(node);
  case Op::Comma:
    translateExpr(node.operands[0], /*isUsed=*/false);
    return translateExpr(node.operands[1], isUsed);
  default:
    std::vector<Value> operands = translateOperands(node.operands);
    return writer.isCurrentPointReachable() ? applyOperator(id, operands) : Value();
  }
}

} // namespace tenon::seq::lowering
