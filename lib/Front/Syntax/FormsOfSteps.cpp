//===- FormsOfSteps.cpp - The syntax tree of `step`, `==>` and mappings ---===//

#include "AstBuilder.h"

using namespace llvm;

namespace tenon {

const ast::Statement *AstBuilder::namedStep(P::StatementContext *rule) {
  ArrayRef<const ast::Expr *> given = rule->args ? exprs(rule->args->items) : ArrayRef<const ast::Expr *>();
  const ast::Statement *inner = statement(rule->content);
  const auto *braces = dyn_cast<ast::BlockStatement>(inner);
  auto *step = context.create<ast::AtomicStatement>(
      range(rule),
      braces ? braces : context.create<ast::BlockStatement>(inner->range, context.copy(std::vector{inner})));
  step->name = calleeLabel(identifier(rule->name), {});
  step->arguments = given;
  step->hasParentheses = rule->args != nullptr;
  step->hasBraces = braces != nullptr;
  return step;
}

const ast::Statement *AstBuilder::whenStatement(P::StatementContext *rule) {
  const ast::Expr *condition = expr(rule->condition);
  return context.create<ast::WhenStatement>(range(rule), condition, statement(rule->content));
}

const ast::Expr *AstBuilder::implication(const ast::Expr *premise, SMRange sign, const ast::Expr *consequence) {
  auto *whole = context.create<ast::BinaryExpr>(
      span(premise->range, consequence->range), ast::BinaryOperator::Or, sign,
      context.create<ast::UnaryExpr>(premise->range, ast::UnaryOperator::Not, premise), consequence);
  whole->premise = premise;
  return whole;
}

void AstBuilder::setRefinementMapping(P::GoalDefinitionContext *rule, ast::GoalDefinition &goal) {
  std::vector<ast::GoalDefinition::Mapped> all;
  for (P::MappedVariableContext *one : rule->mapping) {
    dialect = Dialect::Property;
    all.push_back({indexSpecs(one->indices), expr(one->target), expr(one->value)});
  }
  goal.mapping = context.copy(all);
  if (!all.empty() && goal.goal != ast::GoalDefinition::GoalKind::Refines)
    diagnostics.error(range(rule->relation), "only `refines` takes a mapping of variables")
        .note("write `check SYSTEM refines SPECIFICATION with { … };`");
}

} // namespace tenon
