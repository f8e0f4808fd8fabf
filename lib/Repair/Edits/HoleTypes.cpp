//===- HoleTypes.cpp - Types in a text that Sema cannot analyze yet -------===//

#include "HoleTypes.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

HoleTypes::HoleTypes(const HoleContext &context) : context(context) {
  for (const ast::Definition *definition : context.definitions)
    if (isa<ast::RangeDefinition, ast::StructDefinition>(definition))
      typeDefinitions[definition->name.name] = definition;
}

/// A bound that depends on a parameter has no value, since each copy may have another.
std::optional<double> HoleTypes::valueOf(const ast::Expr &expression, ArrayRef<HoleTerm> scope) const {
  using enum ast::BinaryOperator;
  if (const auto *integer = dyn_cast<ast::IntegerExpr>(&expression); integer && integer->fits)
    return integer->value;
  if (const auto *name = dyn_cast<ast::NameExpr>(&expression)) {
    bool isHidden = any_of(scope, [&](const HoleTerm &term) { return term.text == name->name; });
    if (int32_t value = 0; !isHidden && to_integer(context.constants.lookup(name->name), value))
      return value;
  }
  if (const auto *binary = dyn_cast<ast::BinaryExpr>(&expression);
      binary && is_contained({Add, Subtract}, binary->op)) {
    std::optional<double> left = valueOf(*binary->lhs, scope), right = valueOf(*binary->rhs, scope);
    if (left && right)
      return binary->op == Add ? *left + *right : *left - *right;
  }
  return std::nullopt;
}

HoleType HoleTypes::named(StringRef name) const {
  if (const auto *range = dyn_cast_or_null<ast::RangeDefinition>(typeDefinitions.lookup(name)))
    return {HoleType::Number, valueOf(*range->low, {}), valueOf(*range->high, {})};
  return {context.sets.contains(name) || typeDefinitions.contains(name) ? name : StringRef(HoleType::Number)};
}

HoleType HoleTypes::of(const ast::TypeName &name, ArrayRef<const ast::Expr *> sizes, ArrayRef<HoleTerm> scope) const {
  using Kind = ast::TypeName::Kind;
  HoleType type{name.kind == Kind::Bool ? HoleType::Truth : HoleType::Number};
  type.isReal = name.kind == Kind::Real;
  if (name.kind == Kind::Named)
    type = named(name.name.name);
  else if (name.kind == Kind::Set)
    type = of(*name.member, {}, scope);
  else if (name.kind == Kind::Range)
    type = {HoleType::Number, valueOf(*name.low, scope), valueOf(*name.high, scope)};
  std::vector<StringRef> indicesOfMember = std::exchange(type.indices, {});
  for (const ast::Expr *size : concat<const ast::Expr *const>(sizes, name.sizes)) {
    const auto *word = dyn_cast<ast::NameExpr>(size);
    type.indices.push_back(word ? named(word->name).sort : StringRef(HoleType::Number));
  }
  if (name.kind == Kind::Set)
    type.indices.push_back(MemberIndex);
  append_range(type.indices, indicesOfMember);
  return type;
}

HoleType HoleTypes::of(const ast::IndexSpec &index, ArrayRef<HoleTerm> scope) const {
  if (index.kind == ast::IndexSpec::Kind::Range)
    return {HoleType::Number, valueOf(*index.low, scope), valueOf(*index.high, scope)};
  const auto *name = dyn_cast_or_null<ast::NameExpr>(index.low);
  return name ? named(name->name) : HoleType();
}

HoleType HoleTypes::ofName(StringRef name, ArrayRef<HoleTerm> scope) const {
  for (const HoleTerm &term : reverse(scope))
    if (term.text == name)
      return term.type;
  return name == "true" || name == "false" ? HoleType{HoleType::Truth} : HoleType();
}

HoleType HoleTypes::of(const ast::Expr &expression, ArrayRef<HoleTerm> scope, const ast::Definition &user) const {
  using enum ast::BinaryOperator;
  if (const auto *name = dyn_cast<ast::NameExpr>(&expression))
    return ofName(name->name, scope);
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&expression))
    return of(*paren->inner, scope, user);
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&expression))
    return of(*choice->whenTrue, scope, user);
  if (const auto *path = dyn_cast<ast::PathExpr>(&expression)) {
    HoleType type = ofName(path->root.name, scope);
    for (const ast::PathStep &step : path->steps)
      type = ofPart(type, step.name.name);
    return type;
  }
  if (const auto *call = dyn_cast<ast::CallExpr>(&expression))
    if (const ast::FunctionStatement *function = calledBy(call->label, user))
      return of(function->result, {}, scope);
  if (isa<ast::LabelConstantExpr, ast::SetElementExpr, ast::ListExpr>(expression))
    return {};
  const auto *unary = dyn_cast<ast::UnaryExpr>(&expression);
  const auto *binary = dyn_cast<ast::BinaryExpr>(&expression);
  const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&expression);
  bool isTruth =
      (quantifier && !quantifier->isAggregate()) || (unary && unary->op == ast::UnaryOperator::Not) ||
      (binary && (binary->op <= And || binary->op == In || (binary->op >= Equal && binary->op <= GreaterEqual)));
  return {isTruth ? HoleType::Truth : HoleType::Number};
}

HoleType HoleTypes::ofPlace(const ast::LabelElement &label, ArrayRef<HoleTerm> scope) const {
  HoleType type = ofName(label.parts.front().name, scope);
  for (const ast::LabelPart &part : label.parts.drop_front())
    type = ofPart(type, part.name);
  return type;
}

HoleType HoleTypes::ofChannel(const ast::LabelElement &label) const {
  auto wordsOf = [](const ast::LabelElement *element) {
    SmallVector<StringRef> words(map_range(element->parts, [](const ast::LabelPart &part) { return part.name; }));
    erase(words, "");
    return words;
  };
  // A use may have prefixes that the declaration lacks.
  for (SmallVector<StringRef> words = wordsOf(&label); !words.empty(); words.erase(words.begin()))
    for (const ast::Definition *definition : context.definitions)
      if (const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
          channel && any_of(channel->names, [&](const ast::LabelElement *name) { return wordsOf(name) == words; }))
        return of(channel->type, {}, {});
  return {};
}

HoleType HoleTypes::ofPart(HoleType whole, StringRef field) const {
  if (!field.empty() || whole.indices.empty())
    return ofName(field, fieldsOf(whole.sort));
  whole.indices.erase(whole.indices.begin());
  return whole;
}

std::vector<HoleTerm> HoleTypes::fieldsOf(StringRef record) const {
  std::vector<HoleTerm> fields;
  if (const auto *definition = dyn_cast_or_null<ast::StructDefinition>(typeDefinitions.lookup(record)))
    for (const ast::Declaration &member : definition->members)
      for (const ast::Declarator &item : member.items)
        fields.push_back({item.name.name.str(), of(member.type, item.sizes, {})});
  return fields;
}

std::vector<const ast::FunctionStatement *> HoleTypes::functionsFor(const ast::Definition &user) const {
  std::vector<const ast::FunctionStatement *> own, others;
  for (const ast::Definition *definition : context.definitions) {
    if (const auto *global = dyn_cast<ast::FunctionDefinition>(definition))
      others.push_back(global->function);
    const auto *component = dyn_cast<ast::ComponentDefinition>(definition);
    for (const ast::Statement *item : component ? component->items : ArrayRef<const ast::Statement *>())
      if (const auto *function = dyn_cast<ast::FunctionStatement>(item);
          function && (definition == &user || function->isOperation))
        (definition == &user ? own : others).push_back(function);
  }
  append_range(own, others);
  return own;
}

const ast::FunctionStatement *HoleTypes::calledBy(const ast::LabelElement *label, const ast::Definition &user) const {
  for (const ast::FunctionStatement *function : functionsFor(user))
    if (label && function->name.name == label->parts.back().name && (label->parts.size() == 1 || function->isOperation))
      return function;
  return nullptr;
}

} // namespace tenon
