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

static void collectHeads(ArrayRef<const ast::Statement *> sequence, std::vector<const ast::Statement *> &heads) {
  if (sequence.empty())
    return;
  const ast::Statement *first = sequence.front();
  if (isa<ast::StepStatement, ast::JumpStatement, ast::ReturnStatement, ast::EmptyStatement, ast::ClaimStatement>(
          first))
    heads.push_back(first);
  else if (const auto *block = dyn_cast<ast::BlockStatement>(first))
    collectHeads(block->items, heads);
  else if (const auto *choice = dyn_cast<ast::ChooseStatement>(first))
    collectHeads(choice->body, heads);
  else if (const auto *idle = dyn_cast<ast::IdleStatement>(first))
    collectHeads(idle->marked, heads);
  else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(first))
    collectHeads(unfair->body, heads);
  else if (const auto *fair = dyn_cast<ast::FairStatement>(first))
    collectHeads(fair->body, heads);
  else if (const auto *select = dyn_cast<ast::SelectStatement>(first))
    for (ArrayRef<const ast::Statement *> branch : select->branches)
      collectHeads(branch, heads);
}

const ast::Statement *AstBuilder::whenStatement(P::StatementContext *rule) {
  const ast::Expr *condition = expr(rule->condition);
  auto *guarded = context.create<ast::WhenStatement>(range(rule), condition, statement(rule->content));
  if (guarded->guardsBranches()) {
    std::vector<const ast::Statement *> heads;
    collectHeads(guarded->step, heads);
    guarded->heads = context.copy(heads);
  }
  return guarded;
}

const ast::Expr *AstBuilder::implication(const ast::Expr *premise, SMRange sign, const ast::Expr *consequence) {
  auto *whole = context.create<ast::BinaryExpr>(
      span(premise->range, consequence->range), ast::BinaryOperator::Or, sign,
      context.create<ast::UnaryExpr>(premise->range, ast::UnaryOperator::Not, premise), consequence);
  whole->premise = premise;
  return whole;
}

void AstBuilder::mapping(P::GoalDefinitionContext *rule, ast::GoalDefinition &goal) {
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
