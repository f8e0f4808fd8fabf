//===- Assumptions.cpp - Bounds and fairness in a grade -------------------===//

#include "Assumptions.h"

#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

std::vector<const ast::Definition *> restrictionsOf(StringRef system, const Model &model) {
  std::vector<const ast::Definition *> all;
  if (const SystemModel *data = model.findSystem(system))
    for (const Restriction &restriction : data->restrictions)
      if (restriction.written)
        all.push_back(restriction.written);
  return all;
}

static bool restrictsAny(const ast::Definition *definition, ArrayRef<GradedSystem> graded, const Model &model) {
  return any_of(
      graded, [&](const GradedSystem &system) { return is_contained(restrictionsOf(system.name, model), definition); });
}

static bool isBoundDefinition(const ast::Definition *definition) {
  const auto *restriction = dyn_cast<ast::RestrictionDefinition>(definition);
  return restriction && restriction->isBound;
}

std::vector<const ast::Definition *> restrictionsOfOthers(const LoadedModel &exercise, ArrayRef<GradedSystem> graded) {
  std::vector<const ast::Definition *> all = exercise.definitions();
  erase_if(all, [&](const ast::Definition *one) {
    return !isa<ast::RestrictionDefinition>(one) || restrictsAny(one, graded, exercise.theModel());
  });
  return all;
}

std::vector<const ast::Definition *> boundsOfReference(const Exercise &exercise) {
  std::vector<const ast::Definition *> all = exercise.source().definitions();
  erase_if(all, [&](const ast::Definition *one) {
    return !isBoundDefinition(one) || !restrictsAny(one, exercise.systems, exercise.source().theModel());
  });
  return all;
}

std::vector<Overwrite> withoutBounds(const LoadedModel &submission) {
  std::vector<Overwrite> places;
  for (const ast::Definition *definition : submission.definitions())
    if (isBoundDefinition(definition))
      places.push_back({spellingOf(definition->range)});
  return places;
}

static std::vector<const ComponentModel *> componentsIn(StringRef system, const Model &model) {
  std::vector<const ComponentModel *> components;
  if (const SystemModel *data = model.findSystem(system))
    for (const SystemLeaf &leaf : data->leaves)
      if (leaf.component)
        components.push_back(leaf.component);
  return components;
}

std::vector<Overwrite> withoutExcessFairness(const LoadedModel &submission, const Exercise &exercise) {
  bool hasMarks = false, hasStrong = false;
  for (const GradedSystem &system : exercise.systems)
    for (const ComponentModel *component : componentsIn(system.name, exercise.source().theModel())) {
      hasMarks |= component->fairness.isValid();
      hasStrong |= component->hasStrongFairness;
    }
  std::vector<Overwrite> words;
  for (const ast::Definition *definition : submission.definitions())
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *fair = node.as<ast::FairStatement>(); fair && !(fair->isStrong ? hasStrong : hasMarks))
        words.push_back({spellingOf(fair->range).take_front(fair->word().size()), hasMarks ? "weak" : ""});
      return true;
    });
  return words;
}

bool isUnfair(StringRef system, const Model &model) {
  return any_of(componentsIn(system, model), [](const ComponentModel *one) { return one->unfair.isValid(); });
}

} // namespace tenon
