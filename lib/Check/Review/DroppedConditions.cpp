//===- DroppedConditions.cpp - Conditions that silently do not apply ------===//

#include "DroppedConditions.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/Requirements.h"
#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Whether an instance is a copy of the component `owner`, or has `owner` as its first prefix.
static bool hasComponentOrPrefixName(const SystemLeaf &leaf, StringRef owner) {
  return leaf.component &&
         (leaf.component->declaredName == owner || (!leaf.prefix.empty() && leaf.prefix.front().text() == owner));
}

static bool namesComponentOrPrefix(StringRef name, const Model &model) {
  return model.findComponent(name) || any_of(model.systems, [&](const SystemModel &system) {
           return any_of(system.leaves, [&](const SystemLeaf &leaf) { return hasComponentOrPrefixName(leaf, name); });
         });
}

/// Collects the components and prefixes that a condition names, as `Worker` in `Worker.x`, including those in the
/// functions, fluents and formulas that it uses.
static void collectComponentsAndPrefixes(ast::Node code, const Model &model, StringSet<> &called,
                                         SetVector<StringRef> &owners) {
  ast::walk(code, [&](ast::Node node) {
    if (const auto *path = node.as<ast::PathExpr>()) {
      StringRef owner = path->root.name;
      for (const ast::PathStep &step : path->steps)
        if (!step.index && namesComponentOrPrefix(owner, model))
          owners.insert(std::exchange(owner, step.name.name));
        else if (!step.index)
          owner = step.name.name;
    }
    const auto *call = node.as<ast::CallExpr>();
    const auto *formula = node.as<ast::NameFormula>();
    if (StringRef used = call ? call->callee.name : formula ? formula->name.name : ""; called.insert(used).second)
      for (const ast::Definition *definition : model.source.definitions)
        if (isa<ast::FunctionDefinition, ast::FluentDefinition, ast::FormulaDefinition>(definition) &&
            definition->name.name == used)
          collectComponentsAndPrefixes(definition, model, called, owners);
    return true;
  });
}

static bool reportIfMeantForSystem(const SystemModel &system, const ast::Definition &condition, const Twine &subject,
                                   Lowering &lowering) {
  constexpr size_t MaxListedInstances = 8;
  StringSet<> called;
  SetVector<StringRef> owners, copies;
  collectComponentsAndPrefixes(&condition, lowering.theModel(), called, owners);
  for (StringRef owner : owners) {
    auto owned =
        make_filter_range(system.leaves, [&](const SystemLeaf &leaf) { return hasComponentOrPrefixName(leaf, owner); });
    if (owned.empty())
      return false;
    for (const SystemLeaf &leaf : owned)
      copies.insert(leaf.name);
  }
  // A component that is checked by itself need not satisfy a condition about several copies of it.
  SMRange place = condition.name.name.empty() ? condition.range : condition.name.range;
  if (copies.empty() || (copies.size() == 1 && owners.front() == system.name) ||
      lowering.theDiagnostics().allows(Warning::DroppedCondition, place))
    return false;
  lowering.theDiagnostics()
      .refuse(Warning::DroppedCondition, place,
              subject + " does not apply to " + system.name + ", which has " +
                  join(copies.getArrayRef().take_front(MaxListedInstances), ", ") +
                  (copies.size() > MaxListedInstances ? ", …" : ""))
      .note("name these as they are called there; `forall` can go through an index");
  return true;
}

bool refuseDroppedConditions(ArrayRef<Question> questions, Lowering &lowering) {
  const Model &model = lowering.theModel();
  MapVector<const SystemModel *, bool> takesInvariants;
  for (const Question &question : questions)
    if (const SystemModel *system = question.isAboutClosedSystem() ? model.findSystem(question.system) : nullptr)
      takesInvariants[system] |= question.goal ? question.goal->isPart : !question.goalKind;

  const SourceMgr &sources = lowering.theDiagnostics().sourceManager();
  std::vector<const ast::Definition *> standalone = standaloneRequirements(model.source.definitions, model);
  bool refuses = false;
  for (auto [system, takesAll] : takesInvariants) {
    std::vector<const ObserverModel *> fitting;
    if (takesAll)
      fitting = invariantsOf(system->name, model, sources);
    for (const ast::Definition *requirement : standalone)
      if (StringRef name = requirement->name.name; takesAll && !hasVariablesFor(name, system->name, model, sources))
        refuses |= reportIfMeantForSystem(*system, *requirement,
                                          "the " + requirementKind(*requirement) + " '" + name + "'", lowering);
    auto applied = map_range(system->restrictions, std::mem_fn(&Restriction::sourceDefinition));
    for (const ast::Definition *definition : model.source.definitions) {
      StringRef name = definition->name.name;
      if (takesAll && isa<ast::InvariantDefinition>(definition) && !is_contained(fitting, model.findObserver(name)))
        refuses |= reportIfMeantForSystem(*system, *definition, "the invariant '" + name + "'", lowering);
      if (const auto *restriction = dyn_cast<ast::RestrictionDefinition>(definition);
          restriction && !is_contained(applied, restriction))
        refuses |= reportIfMeantForSystem(*system, *definition, "this `" + restriction->word() + "`", lowering);
    }
  }
  return refuses;
}

} // namespace tenon
