//===- DataMacros.cpp - A `def` over data ---------------------------------===//

#include "DataValues.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

DataExprRef DataTyper::callMacro(const Expression &body, ArrayRef<DataExprRef> arguments) {
  if (is_contained(arguments, nullptr))
    return nullptr;
  SaveAndRestore deferred(defersFailures, true);
  DataExprRef value = expand(body, arguments);
  for (const DataExprRef &argument : arguments)
    value = value ? dependingOn(argument, value) : nullptr;
  return value;
}

DataExprRef DataTyper::expand(const Expression &e, ArrayRef<DataExprRef> arguments) {
  auto as = [&](const Expression *operand, const DataExprRef &model) {
    return convert(expand(*operand, arguments), model->type, "this operand", /*isNeeded=*/true);
  };
  if (e.op == ExprOp::Constant && e.constant.isNumber())
    return constantInt(DynamicAPInt(e.constant.number()), e.range);
  if (e.op == ExprOp::SetSize && e.set->kind == SetPattern::Kind::Constant)
    return constantInt(DynamicAPInt(std::ssize(e.set->constant)), e.range);
  if (e.op == ExprOp::Variable)
    return placed(arguments[e.slot], e.range);
  if (e.op == ExprOp::Conditional)
    return conditional(as(e.arguments.front(), truthValue(true)), expand(*e.lhs, arguments), expand(*e.rhs, arguments),
                       e.range);
  if (e.op == ExprOp::Call) {
    std::vector<DataExprRef> values;
    for (const Expression *argument : e.arguments)
      values.push_back(expand(*argument, arguments));
    return callMacro(*e.lhs, values);
  }
  if (e.op < ExprOp::Plus)
    return reject(e.range, "a def that is used with data computes with numbers, and not with labels");
  if (e.op < ExprOp::Or) {
    DataExprRef value = as(e.lhs, e.op == ExprOp::Not ? truthValue(true) : numberValue(0));
    if (!value || e.op == ExprOp::Plus)
      return value;
    return placed(e.op == ExprOp::Not ? negation(value) : compute(DataOp::Subtract, numberValue(0), value), e.range);
  }
  DataExprRef lhs = expand(*e.lhs, arguments), rhs = expand(*e.rhs, arguments);
  auto op = static_cast<ast::BinaryOperator>(static_cast<int>(e.op) - static_cast<int>(ExprOp::Or));
  return lhs && rhs ? binary(op, e.range, lhs, rhs) : nullptr;
}

DataExprRef DataTyper::macro(const ast::CallExpr &call, const Expression &body) {
  std::vector<DataExprRef> values;
  for (const ast::Expr *argument : call.arguments)
    values.push_back(typeAs(*argument, DataType(), "a parameter of a def"));
  DataExprRef value = callMacro(body, values);
  return value ? finish(value, call.range) : nullptr;
}

} // namespace tenon
