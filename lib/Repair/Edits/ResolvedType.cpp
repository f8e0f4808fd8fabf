//===- ResolvedType.cpp - The values that a variable can have -------------===//

#include "ResolvedType.h"

#include "EditText.h"

using namespace llvm;

namespace tenon {

static ResolvedType resolveTypeName(StringRef name, ArrayRef<const ast::Definition *> system) {
  if (const auto *range = definitionNamed<ast::RangeDefinition>(name, system))
    return {.low = range->low, .high = range->high};
  if (const auto *set = definitionNamed<ast::SetDefinition>(name, system))
    return {.kind = ResolvedType::Kind::Set, .set = set->value};
  if (const auto *record = definitionNamed<ast::StructDefinition>(name, system))
    return {.kind = ResolvedType::Kind::Record, .record = record};
  return {};
}

ResolvedType ResolvedType::of(const ast::TypeName &type, ArrayRef<const ast::Definition *> system) {
  if (!type.sizes.empty() || type.member)
    return {.kind = Kind::Array, .member = type.sizes.empty() ? type.member : nullptr};
  switch (type.kind) {
  case ast::TypeName::Kind::Bool:
    return {Kind::Truth};
  case ast::TypeName::Kind::Real:
    return {Kind::Real};
  case ast::TypeName::Kind::Named:
    return resolveTypeName(type.name.name, system);
  default:
    return {.low = type.low, .high = type.high};
  }
}

ResolvedType ResolvedType::of(const ast::IndexSpec &index, ArrayRef<const ast::Definition *> system) {
  if (index.set)
    return {.kind = Kind::Set, .set = index.set};
  if (index.low && !index.high)
    return namedBy(*index.low, system);
  return {.low = index.low, .high = index.high};
}

ResolvedType ResolvedType::of(const ast::IndexSpec &index, const ast::Definition &user,
                              ArrayRef<const ast::Definition *> system) {
  if (!index.setVariable())
    return of(index, system);
  if (!isa<ast::NameExpr, ast::PathExpr>(index.low))
    return {};
  const auto *path = dyn_cast<ast::PathExpr>(index.low);
  StringRef root = path ? path->root.name : cast<ast::NameExpr>(index.low)->name;
  ResolvedType type;
  auto lookUp = [&](StringRef name, const ast::Declaration &declaration) {
    if (any_of(declaration.items, [&](const ast::Declarator &item) { return item.name.name == name; }))
      type = of(declaration.type, system);
  };
  for (const ast::Definition *definition : system)
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition))
      lookUp(root, shared->declaration);
  if (const auto *component = dyn_cast<ast::ComponentDefinition>(&user))
    for (const ast::Statement *item : component->items)
      if (const auto *declared = dyn_cast<ast::DeclareStatement>(item))
        lookUp(root, declared->declaration);
  for (const ast::PathStep &step : path ? path->steps : ArrayRef<ast::PathStep>())
    if (const ast::StructDefinition *whole = type.record)
      for (const ast::Declaration &field : whole->members)
        lookUp(step.name.name, field);
  return type.member ? of(*type.member, system) : ResolvedType{Kind::Array};
}

ResolvedType ResolvedType::namedBy(const ast::Expr &expression, ArrayRef<const ast::Definition *> system) {
  const auto *name = dyn_cast<ast::NameExpr>(&expression);
  return name ? resolveTypeName(name->name, system) : ResolvedType();
}

bool ResolvedType::goesWith(const ResolvedType &other) const {
  if (isNumeric())
    return other.isNumeric();
  if (kind != other.kind || record != other.record)
    return false;
  return set == other.set || keyOf(spellingOf(set->range)) == keyOf(spellingOf(other.set->range));
}

} // namespace tenon
