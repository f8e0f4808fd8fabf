//===- CStatementValues.cpp - Statements within expressions ---------------===//

#include "CElaborator.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq {

ExprId CElaborator::wrapStatementInExpr(StmtId statement, const ast::CExpr *expr) {
  ExprId id = makeExpr(Op::StatementExpression, ScalarType::integer(), expr->source, expr->mark);
  program.exprs[id].constant = statement;
  return id;
}

StmtId CElaborator::storeStatementValue(const ast::CStmt *last) {
  ExprId result = elaborateExpression(last->expr);
  if (result == None)
    return None;
  statementValueVariable = addTemporary(typeIdOfScalar(exprAt(result).type));
  return makeEvaluateStmt(makeAssignment(lvalueOfVariable(statementValueVariable), result, last->expr), last->range);
}

ExprId CElaborator::elaborateStatementExpr(const ast::CExpr *expr) {
  ArrayRef<const ast::CStmt *> items = expr->body->items;
  bool isWanted = !discardedExprs.contains(expr);
  if (currentFunction == None || (isWanted && (items.empty() || items.back()->kind != ast::CStmt::Kind::Expression))) {
    error(expr, "these statements have no value here");
    return None;
  }
  SaveAndRestore outerStatement(valueStatement, isWanted ? items.back() : nullptr);
  SaveAndRestore outerValue(statementValueVariable, None);
  ExprId effect = wrapStatementInExpr(elaborateBlock(expr->body), expr);
  if (statementValueVariable == None)
    return effect;
  ExprId result = makeLoad(lvalueOfVariable(statementValueVariable), expr);
  return makeExpr(Op::Comma, exprAt(result).type, expr->source, expr->mark, {effect, result});
}

} // namespace tenon::seq
