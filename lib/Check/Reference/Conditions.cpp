//===- Conditions.cpp - Invariants, targets and fluents as written --------===//

#include "Conditions.h"

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

Condition conditionOf(const Fluent &fluent, const Model &model) {
  if (fluent.written)
    return {.unnamed = &fluent};
  auto [name, indices] = StringRef(fluent.name).split('.');
  auto isSought = [name = name](const ast::Definition *definition) {
    return isa<ast::FluentDefinition>(definition) && definition->name.name == name;
  };
  return {*find_if(model.source.definitions, isSought), indices};
}

std::vector<Condition> conditionsOf(const ObserverModel &observer, const Model &model) {
  std::vector<Condition> conditions;
  for (const Fluent &fluent : model.fluents)
    if (fluent.condition && is_contained(observer.conditions, fluent.condition))
      conditions.push_back(conditionOf(fluent, model));
  for (const ast::Definition *definition : model.source.definitions) {
    const auto *goal = dyn_cast<ast::GoalDefinition>(definition);
    if (goal ? goal->condition && goal->condition->range.Start == observer.range.Start
             : isa<ast::InvariantDefinition>(definition) && definition->name.range.Start == observer.range.Start)
      conditions.push_back({definition});
  }
  return conditions;
}

/// Gives the indices the values that `text` spells.
static bool bindIndices(ArrayRef<ast::IndexSpec> indices, StringRef text, Instance &instance) {
  if (indices.empty())
    return text.empty();
  const ast::IndexSpec &index = indices.front();
  for (const Datum &value : Machine(instance).valuesOf(index)) {
    std::string own = value.text();
    if (!isLabelPrefix(own, text))
      continue;
    if (index.variable)
      instance.parameters.push_back({&*index.variable, value, Variable::Life::Index});
    if (bindIndices(indices.drop_front(), text.substr(own.size() + 1), instance))
      return true;
    if (index.variable)
      instance.parameters.pop_back();
  }
  return false;
}

BoundCondition bind(const Condition &condition, Definitions &file) {
  BoundCondition bound{nullptr, Instance(file)};
  if (condition.unnamed) {
    bound.expression = condition.unnamed->written;
    for (const auto &[name, value] : condition.unnamed->indices) {
      bound.names.push_back(std::make_unique<ast::Identifier>(ast::Identifier{name, {}}));
      bound.instance.parameters.push_back({bound.names.back().get(), file.valueOf(value), Variable::Life::Index});
    }
  } else if (const auto *fluent = dyn_cast<ast::FluentDefinition>(condition.definition)) {
    bound.expression = fluent->condition;
    bindIndices(fluent->indices, condition.indices, bound.instance);
  } else if (const auto *invariant = dyn_cast<ast::InvariantDefinition>(condition.definition)) {
    bound.expression = invariant->condition;
  } else {
    bound.expression = cast<ast::GoalDefinition>(condition.definition)->condition;
  }
  return bound;
}

} // namespace tenon::reference
