//===- FormsOfC.cpp - Building the AST of C-style syntax and `spawn` ------===//

#include "AstBuilder.h"

using namespace llvm;

namespace tenon {

AstBuilder::Definitions AstBuilder::typedConstants(P::TypedConstDefinitionContext *rule) {
  dialect = Dialect::Property;
  const auto *type = context.create<ast::TypeName>(dataType(rule->type));
  Definitions all;
  for (P::TypedConstantContext *item : rule->items) {
    auto *constant = context.create<ast::ConstDefinition>(range(rule), identifier(item->name), expr(item->value));
    constant->type = type;
    all.push_back(constant);
  }
  return all;
}

AstBuilder::Definitions AstBuilder::typeDefinitions(P::TypeDefinitionContext *rule) {
  if (!rule->type)
    return structOrEnumTypedef(rule);
  dialect = Dialect::Component;
  const auto *type = context.create<ast::TypeName>(dataType(rule->type));
  Definitions all;
  for (P::NewTypeContext *item : rule->items) {
    auto *named = context.create<ast::TypedefDefinition>(range(rule), identifier(item->name), type);
    named->sizes = exprs(item->sizes);
    all.push_back(named);
  }
  return all;
}

AstBuilder::Definitions AstBuilder::structOrEnumTypedef(P::TypeDefinitionContext *rule) {
  ast::Definition *inner = rule->record ? structDefinition(rule->record) : enumDefinition(rule->enumeration);
  inner->isInTypedef = true;
  if (token(rule->record ? rule->record->name : rule->enumeration->name).isImplied) {
    inner->name = identifier(rule->name);
    return {inner};
  }
  auto *type = context.create<ast::TypeName>();
  type->kind = ast::TypeName::Kind::Named;
  type->range = inner->name.range;
  type->name = inner->name;
  return {inner, context.create<ast::TypedefDefinition>(range(rule), identifier(rule->name), type)};
}

const ast::Expr *AstBuilder::assignedValue(ArrayRef<P::DataExprContext *> chain) {
  if (chain.empty())
    return nullptr;
  DepthScope scope(*this, chain.size() > 1 ? 1 : 0, chain.front()->start);
  const ast::Expr *front = expr(chain.front());
  if (chain.size() == 1 || scope.exceedsDepthLimit())
    return front;
  ast::Identifier sign = identifier(tokens.get(token(chain.front()->stop).index + 1));
  if (!isa<ast::NameExpr, ast::PathExpr>(front))
    diagnostics.error(sign.range, "only a variable can stand before this `=`").note("a comparison is written `==`");
  return builtinCall(span(chain.front()->start, chain.back()->stop), ast::CallForm::Store, sign,
                     {front, assignedValue(chain.drop_front())});
}

ast::Definition *AstBuilder::enumDefinition(P::EnumDefinitionContext *rule) {
  std::vector<const ast::LabelElement *> members;
  std::vector<const ast::Expr *> numbers;
  for (P::EnumeratorContext *item : rule->items) {
    ast::LabelPart name = namePart(item->name, /*dotBefore=*/false);
    members.push_back(calleeLabel({name.name, name.range}, {}));
    numbers.push_back(item->value ? expr(item->value) : nullptr);
  }
  const antlr4::Token *open = tokens.get(token(rule->items.front()->start).index - 1);
  auto *definition =
      context.create<ast::SetDefinition>(range(rule), rule->name ? identifier(rule->name) : ast::Identifier(),
                                         context.create<ast::LabelSet>(span(open, rule->stop), context.copy(members)));
  definition->numbers = context.copy(numbers);
  definition->isNumbered = !rule->name || any_of(numbers, [](const ast::Expr *number) { return number; });
  return definition;
}

ast::Parameter AstBuilder::componentParameter(P::ComponentParameterContext *rule) {
  if (rule->constant)
    return {identifier(rule->constant->name), expr(rule->constant->value)};
  auto *variable = context.create<ast::Formal>(formal(rule->variable));
  if (variable->name.name.empty()) {
    diagnostics.error(range(rule), "a parameter needs a type and a name, as in `int id`, or a default, as in `N=1`");
    variable->name = identifier(rule->stop);
  } else if (variable->isReference) {
    diagnostics.error(range(rule), "a component gets its arguments by value, and not by reference")
        .note("declare the variable `shared`; if it is an element of an array, pass its index");
  }
  return {variable->name, nullptr, variable};
}

const ast::Statement *AstBuilder::switchStatement(P::StatementContext *rule) {
  const ast::Expr *value = expr(rule->value);
  std::vector<ast::SwitchStatement::Case> cases;
  for (P::SwitchCaseContext *one : rule->cases) {
    SMRange body = span(one->inner.empty() ? one->colon : one->inner.front()->start, one->stop);
    cases.push_back({span(one->start, one->colon), one->value ? expr(one->value) : nullptr,
                     context.create<ast::BlockStatement>(body, statements(one->inner))});
  }
  SMRange head = span(rule->kind, tokens.get(token(rule->value->stop).index + 1));
  return context.create<ast::SwitchStatement>(range(rule), head, value, context.copy(cases));
}

ast::CallExpr *AstBuilder::builtinCall(SMRange where, ast::CallForm form, ast::Identifier callee,
                                       const std::vector<const ast::Expr *> &arguments) {
  rejectInPlainFsp(where, "a call");
  ast::LabelElement *name = calleeLabel(callee, {});
  name->form = form;
  auto *call = context.create<ast::CallExpr>(where, callee, nullptr, context.copy(arguments));
  call->label = name;
  return call;
}

const ast::CallExpr *AstBuilder::spawnCall(P::SpawnCallContext *rule) {
  std::vector<const ast::Expr *> values;
  if (rule->args)
    for (P::DataExprContext *item : rule->args->items)
      values.push_back(expr(item));
  return builtinCall(range(rule), ast::CallForm::Spawn, identifier(rule->name), values);
}

const ast::Expr *AstBuilder::anyCall(P::DataOperandContext *rule, SMRange where) {
  if (P::DataBaseContext *base = rule->domain->base;
      base->low && rule->domain->sizes.empty() && !rule->domain->optional)
    return builtinCall(where, ast::CallForm::Any, identifier(rule->any), {expr(base->low), expr(base->high)});
  ast::CallExpr *call = builtinCall(where, ast::CallForm::Any, identifier(rule->any), {});
  call->type = context.create<ast::TypeName>(dataType(rule->domain));
  return call;
}

/// Converts a label to an assignment target. The parser reads the X in `p.X` as the name of a label set, which this
/// function turns into a member name.
const ast::LabelElement *AstBuilder::asAssignmentTarget(const ast::LabelElement *label) {
  std::vector<ast::LabelPart> parts = label->parts;
  for (ast::LabelPart &part : drop_begin(parts))
    if (part.set && part.set->kind == ast::LabelSet::Kind::Named) {
      part.kind = ast::LabelPart::Kind::Name;
      part.name = std::exchange(part.set, nullptr)->name.name;
    }
  return context.create<ast::LabelElement>(ast::LabelElement{label->range, context.copy(parts)});
}

} // namespace tenon
