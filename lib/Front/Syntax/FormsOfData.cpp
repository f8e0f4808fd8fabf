//===- FormsOfData.cpp - The syntax tree of slices, tags and filters ------===//

#include "AstBuilder.h"

using namespace llvm;

namespace tenon {

const ast::Expr *AstBuilder::containerExpr(SMRange where, ast::ContainerExpr::Form form, const antlr4::Token *tag,
                                           const std::vector<const ast::Expr *> &operands) {
  rejectInPlainFsp(where, tag ? "a tag" : "a part of a list");
  return context.create<ast::ContainerExpr>(where, form, tag ? identifier(tag) : ast::Identifier(),
                                            context.copy(operands));
}

const ast::Expr *AstBuilder::applySelectors(const ast::Expr *whole, ArrayRef<P::PathStepContext *> rules) {
  if (rules.empty())
    return whole;
  DepthScope scope(*this, rules.front()->high ? 2 : 0, rules.front()->start);
  if (scope.exceedsDepthLimit())
    return whole;
  if (P::PathStepContext *slice = rules.front(); slice->high)
    return applySelectors(containerExpr(span(whole->range, range(slice)), ast::ContainerExpr::Form::Slice, nullptr,
                                        {whole, expr(slice->index), expr(slice->high)}),
                          rules.drop_front());
  ArrayRef<P::PathStepContext *> plain = rules.take_until(std::mem_fn(&P::PathStepContext::high));
  rejectInPlainFsp(range(plain.front()), "a member or an element");
  return applySelectors(context.create<ast::PartExpr>(span(whole->range, range(plain.back())), whole, pathSteps(plain)),
                        rules.drop_front(plain.size()));
}

void AstBuilder::addFilter(ast::IndexSpec &spec, P::IndexSpecContext *rule, bool isOverData) {
  if ((rule->tag || rule->filter) && !isOverData)
    diagnostics
        .error(range(rule), "only the index of `choose`, of `for` or of a quantifier over data can have a filter")
        .note("test the condition with `when`, `if` or `->` instead");
  spec.tag = rule->tag ? identifier(rule->tag) : ast::Identifier();
  spec.filter = rule->filter ? expr(rule->filter) : nullptr;
}

ast::QuantifierExpr *AstBuilder::quantifier(P::DataOperandContext *rule, SMRange where,
                                            ArrayRef<ast::IndexSpec> indices, const ast::Expr *operand) {
  using Word = ast::QuantifierExpr::Word;
  auto word = static_cast<Word>(llvm::find(ast::QuantifierExpr::Spellings, identifier(rule->quantifier).name) -
                                ast::QuantifierExpr::Spellings);
  if (word == Word::First && indices.size() > 1)
    diagnostics.error(indices[1].range, "`first` has one index").note("test the others in its filter, with `exists`");
  if (!rule->otherwise.empty() && !is_contained({Word::Min, Word::Max, Word::First}, word))
    diagnostics.error(range(rule->otherwise.front()),
                      "`" + identifier(rule->quantifier).name + "` always has a value, so it takes no `else`");
  if (const auto *part = dyn_cast_or_null<ast::PartExpr>(operand);
      part && isa<ast::ParenExpr>(part->whole) && (word == Word::Min || word == Word::Max))
    diagnostics
        .warning(Warning::SuspectSign, part->steps.front().range,
                 "`" + identifier(rule->quantifier).name + "` compares these parts, and not the whole values")
        .note("for a part of the result, put all before it in parentheses, as in `(max [p:s] (p)).value`")
        .note("to compare the parts, write `max [p:s] (p.value)`");
  if (!operand)
    operand = context.create<ast::NameExpr>(indices.front().variable.value_or(identifier(rule->quantifier)));
  return context.create<ast::QuantifierExpr>(where, word, indices, operand);
}

ast::BinaryExpr *AstBuilder::binaryExpr(ast::BinaryOperator op, SMRange where, const ast::Expr *left,
                                        const ast::Expr *right) {
  auto *e = context.create<ast::BinaryExpr>(span(left->range, right->range), op, where, left, right);
  if (op != ast::BinaryOperator::BitOr && op != ast::BinaryOperator::BitAnd)
    return e;
  auto comparisonIn = [](const ast::Expr *side) -> const ast::BinaryExpr * {
    const auto *inner = dyn_cast<ast::BinaryExpr>(side);
    return !inner || inner->compares() ? inner : inner->overSets;
  };
  const ast::BinaryExpr *first = comparisonIn(left), *second = comparisonIn(right);
  if (first && !second)
    e->overSets = binaryExpr(first->op, first->opRange, first->lhs, binaryExpr(op, where, first->rhs, right));
  if (second && !first)
    e->overSets = binaryExpr(second->op, second->opRange, binaryExpr(op, where, left, second->lhs), second->rhs);
  return e;
}

ast::Definition *AstBuilder::structDefinition(P::StructDefinitionContext *rule) {
  dialect = Dialect::Component;
  auto *definition = context.create<ast::StructDefinition>(range(rule), identifier(rule->name));
  std::vector<ast::Declaration> members;
  for (P::DeclarationContext *member : rule->members)
    members.push_back(declaration(member));
  for (P::TaggedRecordContext *record : rule->records)
    for (P::DeclarationContext *member : record->members)
      members.push_back(declaration(member));
  ArrayRef<ast::Declaration> rest = definition->members = context.copy(members);
  std::vector<ast::StructDefinition::Alternative> alternatives;
  for (P::TaggedRecordContext *record : rule->records) {
    alternatives.push_back({identifier(record->tag), rest.take_front(record->members.size())});
    rest = rest.drop_front(record->members.size());
  }
  definition->alternatives = context.copy(alternatives);
  if (identifier(rule->start).name == "union" && alternatives.empty())
    diagnostics.error(definition->name.range, "a union lists records, each with a tag")
        .note("write `union Message { ask { int id; } stop { } }`");
  return definition;
}

} // namespace tenon
