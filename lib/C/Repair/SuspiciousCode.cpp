//===- SuspiciousCode.cpp - Suspicious code that compilers warn about -----===//

#include "SuspiciousCode.h"

using namespace llvm;

namespace tenon::seq {

static const Expr &skipImplicitConversions(const Program &program, ExprId id) {
  const Expr &node = program.expr(id);
  return node.op == Op::Convert && node.isImplicit ? skipImplicitConversions(program, node.operands[0]) : node;
}

static bool isSameValue(const Program &program, ExprId first, ExprId second) {
  const Expr &a = skipImplicitConversions(program, first), &b = skipImplicitConversions(program, second);
  return a.op == b.op && a.variable == b.variable && a.constant == b.constant &&
         !is_contained({Op::Call, Op::Assign, Op::Store, Op::Input, Op::Primitive}, a.op) &&
         std::equal(a.operands.begin(), a.operands.end(), b.operands.begin(), b.operands.end(),
                    [&](ExprId x, ExprId y) { return isSameValue(program, x, y); });
}

static bool isSuspiciousExpr(const Program &program, const Expr &node) {
  if (node.operands.empty() || !node.source.range.isValid())
    return false;
  const Expr &a = skipImplicitConversions(program, node.operands.front()),
             &b = skipImplicitConversions(program, node.operands.back());
  if (node.op == Op::Assign)
    return a.op == Op::Variable && a.variable == node.variable;
  if (node.isImplicit)
    return node.op == Op::NotEqual && is_contained({Op::Assign, Op::Store, Op::Constant}, a.op);
  if (node.op == Op::Element || node.op == Op::Negate)
    return a.type.isTruthValue();
  if (node.op < Op::Add || node.op > Op::Or)
    return false;
  bool isComparison = node.op >= Op::Less && node.op <= Op::NotEqual;
  bool takesTruths = node.op >= Op::Equal || (node.op >= Op::BitAnd && node.op <= Op::BitXor);
  if (takesTruths ? a.type.isTruthValue() != b.type.isTruthValue() : a.type.isTruthValue() || b.type.isTruthValue())
    return true;
  return (isComparison && a.op == Op::Constant && b.op == Op::Constant) ||
         (node.op != Op::Add && node.op != Op::Multiply && isSameValue(program, node.operands[0], node.operands[1]));
}

size_t countSuspiciousCode(CFrontend &frontend) {
  const Program &program = frontend.program();
  auto isIdle = [&](const Stmt &statement) {
    return statement.kind == StmtKind::Evaluate && program.expr(statement.expr).op < Op::And;
  };
  auto isMismatch = [](const Diagnostic &diagnostic) { return diagnostic.name == "format-mismatch"; };
  return static_cast<size_t>(
      count_if(program.exprs, [&](const Expr &node) { return isSuspiciousExpr(program, node); }) +
      count_if(program.stmts, isIdle) + count_if(frontend.diagnosticEngine().all(), isMismatch));
}

} // namespace tenon::seq
