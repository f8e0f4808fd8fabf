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
  if (!type.sizes.empty())
    return {Kind::Array};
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
