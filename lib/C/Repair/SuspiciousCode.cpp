//===- SuspiciousCode.cpp - Suspicious code that compilers warn about -----===//

#include "SuspiciousCode.h"

using namespace llvm;

namespace tenon::seq {

static const Expr &asWritten(const Program &program, ExprId id) {
  const Expr &node = program.expr(id);
  return node.op == Op::Convert && node.isImplicit ? asWritten(program, node.operands[0]) : node;
}

static bool isSameValue(const Program &program, ExprId first, ExprId second) {
  const Expr &a = asWritten(program, first), &b = asWritten(program, second);
  return a.op == b.op && a.variable == b.variable && a.constant == b.constant &&
         !is_contained({Op::Call, Op::Assign, Op::Store, Op::Input, Op::Primitive}, a.op) &&
         std::equal(a.operands.begin(), a.operands.end(), b.operands.begin(), b.operands.end(),
                    [&](ExprId x, ExprId y) { return isSameValue(program, x, y); });
}

static bool isOddNode(const Program &program, const Expr &node) {
  if (node.operands.empty() || !node.source.range.isValid())
    return false;
  const Expr &a = asWritten(program, node.operands.front()), &b = asWritten(program, node.operands.back());
  if (node.op == Op::Assign)
    return a.op == Op::Variable && a.variable == node.variable;
  if (node.isImplicit)
    return node.op == Op::NotEqual && is_contained({Op::Assign, Op::Store, Op::Constant}, a.op);
  if (node.op == Op::Element || node.op == Op::Negate)
    return a.type.isTruth();
  if (node.op < Op::Add || node.op > Op::Or)
    return false;
  bool isComparison = node.op >= Op::Less && node.op <= Op::NotEqual;
  bool takesTruths = node.op >= Op::Equal || (node.op >= Op::BitAnd && node.op <= Op::BitXor);
  if (takesTruths ? a.type.isTruth() != b.type.isTruth() : a.type.isTruth() || b.type.isTruth())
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
  return static_cast<size_t>(count_if(program.exprs, [&](const Expr &node) { return isOddNode(program, node); }) +
                             count_if(program.stmts, isIdle) + count_if(frontend.diagnosticEngine().all(), isMismatch));
}

} // namespace tenon::seq
