//===- Overrides.cpp - What -D would change -------------------------------===//

#include "tenon/Front/Sema/Overrides.h"

#include "tenon/Front/Sema/Model.h"
#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/TypeSwitch.h"

using namespace llvm;

namespace tenon {

static ArrayRef<ast::Parameter> overridableParametersOf(const ast::Definition *definition) {
  return TypeSwitch<const ast::Definition *, ArrayRef<ast::Parameter>>(definition)
      .Case<ast::ProcessDefinition, ast::CompositeDefinition, ast::ComponentDefinition, ast::FormulaDefinition>(
          [](const auto *owner) { return owner->parameters; })
      .Default(ArrayRef<ast::Parameter>());
}

bool isSameValueOverrideHarmless(const Model &model, StringRef constant) {
  auto hasNamesake = [&](const ast::Definition *definition) {
    return !model.library.contains(definition->name.name) &&
           any_of(overridableParametersOf(definition),
                  [&](const ast::Parameter &one) { return one.name.name == constant; });
  };
  return model.source.overridden.contains(constant) || none_of(model.source.definitions, hasNamesake);
}

} // namespace tenon
