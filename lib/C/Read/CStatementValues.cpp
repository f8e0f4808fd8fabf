//===- CStatementValues.cpp - Statements within expressions ---------------===//

#include "CElaborator.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq {

ExprId CElaborator::running(StmtId statement, const ast::CExpr *expr) {
  ExprId id = make(Op::Statements, ScalarType::integer(), expr->source, expr->mark);
  program.exprs[id].constant = statement;
  return id;
}

StmtId CElaborator::storeStatementValue(const ast::CStmt *last) {
  ExprId result = value(last->expr);
  if (result == None)
    return None;
  statementValueVariable = temporary(typeFor(node(result).type));
  return evaluation(assign(whole(statementValueVariable), result, last->expr), last->range);
}

ExprId CElaborator::statementsAsValue(const ast::CExpr *expr) {
  ArrayRef<const ast::CStmt *> items = expr->body->items;
  bool isWanted = !discarded.contains(expr);
  if (function == None || (isWanted && (items.empty() || items.back()->kind != ast::CStmt::Kind::Expression))) {
    error(expr, "these statements have no value here");
    return None;
  }
  SaveAndRestore outerStatement(valueStatement, isWanted ? items.back() : nullptr);
  SaveAndRestore outerValue(statementValueVariable, None);
  ExprId effect = running(block(expr->body), expr);
  if (statementValueVariable == None)
    return effect;
  ExprId result = read(whole(statementValueVariable), expr);
  return make(Op::Comma, node(result).type, expr->source, expr->mark, {effect, result});
}

} // namespace tenon::seq
