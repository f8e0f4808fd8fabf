//===- CheckMacros.cpp - A `def` over data --------------------------------===//

#include "ExprChecker.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;

static ExprRef expandMacroPart(const Expression &e, ArrayRef<ExprRef> arguments, const OperatorChecker &operators) {
  auto part = [&](const Expression *operand) { return expandMacroPart(*operand, arguments, operators); };
  auto as = [&](const Expression *operand, DataType type) {
    return operators.convert(part(operand), type, "this operand", /*isNeeded=*/true);
  };
  if (e.typed)
    return withSourceRange(ir::make(*e.typed), e.range);
  if (e.op == ExprOp::Constant && e.constant.isNumber())
    return ir::number(DynamicAPInt(e.constant.number()), e.range);
  if (e.op == ExprOp::SetSize && e.set->kind == SetPattern::Kind::Constant)
    return ir::number(DynamicAPInt(std::ssize(e.set->constant)), e.range);
  if (e.op == ExprOp::Variable)
    return withSourceRange(arguments[e.slot], e.range);
  if (e.op == ExprOp::Conditional)
    return operators.conditional(as(e.arguments.front(), DataType::boolean()), part(e.lhs), part(e.rhs), e.range);
  if (e.op == ExprOp::Call)
    return expandMacro(*e.lhs, to_vector(map_range(e.arguments, part)), operators.diagnostics);
  if (e.op < ExprOp::Plus)
    return operators.reject(e.range, "a def that is used with data computes with numbers, and not with labels");
  if (e.op == ExprOp::Not)
    return operators.unary(ast::UnaryOperator::Not, as(e.lhs, DataType::boolean()), e.range);
  if (e.op < ExprOp::Or)
    return operators.unary(e.op == ExprOp::Plus ? ast::UnaryOperator::Plus : ast::UnaryOperator::Minus,
                           as(e.lhs, DataType()), e.range);
  ExprRef a = part(e.lhs), b = part(e.rhs);
  return operators.binary(static_cast<ast::BinaryOperator>(int(e.op) - int(ExprOp::Or)), e.range, a, b);
}

ExprRef expandMacro(const Expression &body, ArrayRef<ExprRef> arguments, DiagnosticEngine &diagnostics) {
  if (is_contained(arguments, nullptr))
    return nullptr;
  std::vector<ExprRef> formals;
  for (const ExprRef &argument : arguments)
    formals.push_back(ir::variableExpr(ir::newVariable("argument", storedType(*argument), ir::Storage::Bound)));
  ExprRef value = expandMacroPart(body, formals, {diagnostics, /*defersFailuresToRunTime=*/true});
  for (size_t i = formals.size(); value && i-- > 0;)
    value = let(formals[i]->variable, arguments[i], value);
  return value;
}

} // namespace tenon
