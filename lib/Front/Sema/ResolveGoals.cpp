//===- ResolveGoals.cpp - Goals -------------------------------------------===//

#include "Analyzer.h"
#include "ObserverElaborator.h"
#include "SystemFlattener.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <set>

#include "tenon/Front/Sema/Conditions.h"

using namespace llvm;

namespace tenon {

void Analyzer::reportUndefinedProcess(const ast::Identifier &name) {
  diagnostics.wrongName(name.range, "no process named '" + name.name + "'",
                        nearestName(diagnostics, name.name, processes.keys(), composites.keys(), imports.keys(),
                                    componentDefinitions.keys()));
}

bool Analyzer::reportsAmbiguousGoalName(const ast::Identifier &name, bool isProperty) {
  SmallVector<std::pair<StringRef, SMRange>, 2> meanings;
  auto add = [&](const auto &table, StringRef kind) {
    if (const ast::Definition *definition = table.lookup(name.name))
      meanings.emplace_back(kind, definition->name.range);
  };
  if (isProperty) {
    add(formulas, "formula");
    add(observerDefinitions, "property");
    if (progressNames.contains(name.name))
      meanings.emplace_back("progress test", progressNames.at(name.name));
  }
  add(processes, propertyNames.contains(name.name) ? "property" : "process");
  add(imports, "transition system");
  add(componentDefinitions, "component");
  if (const auto *composite = composites.lookup(name.name); composite && (!isProperty || composite->modifiers.property))
    add(composites, "composition");
  if (meanings.size() < 2)
    return false;
  Diagnostic &error = diagnostics.error(name.range, "'" + name.name + "' is the name of a " + meanings[0].first +
                                                        " and of a " + meanings[1].first + "; rename one of them");
  for (auto [kind, place] : meanings)
    error.note(place, "the " + kind + " is defined here");
  return true;
}

bool Analyzer::checkSystemName(const ast::Identifier &name) {
  if (reportsAmbiguousGoalName(name, /*isProperty=*/false))
    return false;
  if (processes.contains(name.name) || composites.contains(name.name) || imports.contains(name.name) ||
      componentDefinitions.contains(name.name))
    return true;
  if (auto observer = observerDefinitions.find(name.name); observer != observerDefinitions.end()) {
    diagnostics.error(name.range, "'" + name.name + "' observes systems and is none itself")
        .note(observer->second->name.range, "it is defined here");
    return false;
  }
  if (invariants.contains(name.name))
    diagnostics.error(name.range, "'" + name.name + "' is an invariant, and no system")
        .note("the system comes first: `check SYSTEM satisfies " + name.name + ";`");
  else
    reportUndefinedProcess(name);
  return false;
}

bool Analyzer::checkPropertyName(const ast::Identifier &name) {
  if (reportsAmbiguousGoalName(name, /*isProperty=*/true))
    return false;
  if (observerDefinitions.contains(name.name) || invariants.contains(name.name))
    return true;
  if (SMRange where; componentDefinitions.contains(name.name) && isDefinedProcess(name.name, where)) {
    diagnostics.error(name.range, "'" + name.name + "' is a component, not a property")
        .note(where, "it is defined here");
    return false;
  }
  auto process = processes.find(name.name);
  auto composite = composites.find(name.name);
  if (process != processes.end() || composite != composites.end()) {
    bool isProcess = process != processes.end();
    if (isProcess ? process->second->modifiers.property : composite->second->modifiers.property)
      return true;
    diagnostics.error(name.range, "'" + name.name + "' is not a property")
        .note(isProcess ? process->second->name.range : composite->second->name.range,
              "write 'property' in front of its definition; to compare behaviors write 'check … refines " + name.name +
                  "'");
    return false;
  }
  if (auto formula = formulas.find(name.name); formula != formulas.end()) {
    if (!formula->second->constraint || formula->second->property)
      return true;
    diagnostics.error(name.range, "'" + name.name + "' is a constraint, which is a process, not a property")
        .note(formula->second->name.range, "it is defined here; 'assert' in place of 'constraint' makes it a property");
    return false;
  }
  if (progressNames.contains(name.name))
    return true;
  Diagnostic &error =
      diagnostics.wrongName(name.range, "no property, assertion or progress test named '" + name.name + "'",
                            nearestName(diagnostics, name.name, propertyNames.keys(), observerDefinitions.keys(),
                                        invariants.keys(), formulas.keys(), progressNames.keys()));
  if (fluents.contains(name.name))
    error.note("'" + name.name + "' is a fluent: `reaches " + name.name +
               "` asks whether it can be true, and `assert "
               "Always = []" +
               name.name + "` says that it always is");
  return false;
}

/// Refuses what stands behind a goal and can have no meaning for it.
void Analyzer::checkGoalModifiers(const ast::GoalDefinition &definition) {
  using Kind = ast::GoalDefinition::GoalKind;
  StringRef property = definition.property.name;
  if (definition.expectation == ast::GoalDefinition::Expectation::Vacuous &&
      (!is_contained({Kind::Satisfies, Kind::Refines, Kind::Simulates, Kind::Contract, Kind::Repair},
                     definition.goal) ||
       invariants.contains(property)))
    diagnostics.error(definition.range, "this kind of goal is never vacuous")
        .note(definition.goal == Kind::Reaches ? "`expect violated` says that no run gets there"
              : invariants.contains(property)
                  ? "an invariant is about every state, so something is always checked"
                  : "`expect vacuous` is for `satisfies`, `refines`, `simulates`, `contract` and `repair`");
  SMRange where;
  bool isSafety = invariants.contains(property) || isDefinedProcess(property, where) || composites.contains(property);
  if (definition.fairness && isSafety && !formulas.contains(property))
    diagnostics.error(definition.fairness->range, "`fair` is for formulas, and '" + property + "' is none")
        .note("a finite run violates it whether it is fair or not, so leave `fair` out");
}

/// What `every N` asks. There is no result after an error.
static std::optional<Sizes> sizesOfGoal(const ast::GoalDefinition &definition,
                                        const StringMap<Analyzer::Entry> &constants, DiagnosticEngine &diagnostics) {
  using Kind = ast::GoalDefinition::GoalKind;
  const ast::Identifier &name = *definition.every;
  if (definition.goal == Kind::Interface || definition.goal == Kind::Contract) {
    diagnostics.error(name.range, "`every` is for goals that begin with `check` or `repair`");
    return std::nullopt;
  }
  auto found = constants.find(name.name);
  if (found == constants.end()) {
    diagnostics.wrongName(name.range, "no constant named '" + name.name + "'",
                          nearestName(diagnostics, name.name, constants.keys()));
    return std::nullopt;
  }
  const Analyzer::Entry &entry = found->second;
  if (!entry.fspValue.isNumber() ||
      !is_contained({DataType::Kind::Int, DataType::Kind::Range, DataType::Kind::Bits}, entry.type.kind())) {
    diagnostics.error(name.range, "`every` needs an integer, and '" + name.name + "' is none")
        .note(entry.range, "it is defined here");
    return std::nullopt;
  }
  Sizes sizes{name.name.str()};
  if (definition.everyFrom)
    sizes.from = cast<ast::IntegerExpr>(definition.everyFrom)->value;
  if (definition.everyTo)
    sizes.to = cast<ast::IntegerExpr>(definition.everyTo)->value;
  if (!sizes.contains(sizes.from)) {
    diagnostics.error(definition.everyTo->range, "the range of `every` is empty");
    return std::nullopt;
  }
  return sizes;
}

void Analyzer::defineGoal(const ast::GoalDefinition &definition) {
  Goal goal;
  goal.kind = static_cast<Goal::Kind>(definition.goal);
  goal.expectation = static_cast<Goal::Expectation>(definition.expectation);
  checkGoalModifiers(definition);
  if (definition.fairness)
    goal.fairness = definition.fairness->name == "weak" ? Goal::Fairness::Weak
                    : definition.fairness->name == "on" ? Goal::Fairness::On
                                                        : Goal::Fairness::Off;
  goal.range = definition.range;
  goal.subject = nameOf(definition.subject);
  goal.system = nameOf(definition.system);
  goal.property = nameOf(definition.property);
  if (definition.method)
    goal.method = nameOf(*definition.method);
  goal.isPart = definition.asksForAll;
  if (definition.every)
    goal.every = sizesOfGoal(definition, constants, diagnostics);
  bool good = checkSystemName(definition.subject);
  // A contract with conditions takes open arguments from the copies in a system.
  bool hasConditions = any_of(concat<const ast::GoalDefinition::Clause>(definition.assumptions, definition.guarantees),
                              std::bind_front(&Analyzer::isConditionClause, this));
  if (goal.kind != Goal::Kind::Repair && definition.parameters.empty() && !hasConditions)
    good &= checkNeedsNoArguments(definition.subject);
  switch (definition.goal) {
  case ast::GoalDefinition::GoalKind::DeadlockFree:
  case ast::GoalDefinition::GoalKind::ErrorFree:
  case ast::GoalDefinition::GoalKind::StuckFree:
  case ast::GoalDefinition::GoalKind::RaceFree:
    break;
  case ast::GoalDefinition::GoalKind::Contract:
    good = good && defineContract(definition, goal);
    break;
  case ast::GoalDefinition::GoalKind::Reaches:
    good &= defineReachTarget(definition, goal);
    break;
  case ast::GoalDefinition::GoalKind::Refines:
  case ast::GoalDefinition::GoalKind::Simulates:
    good &= checkSystemName(definition.property);
    good = good && (definition.mapping.empty() || defineRefinementMapping(definition, goal));
    break;
  case ast::GoalDefinition::GoalKind::Repair:
    good &= checkSystemName(definition.system);
    good &= checkPropertyName(definition.property);
    break;
  case ast::GoalDefinition::GoalKind::Satisfies:
  case ast::GoalDefinition::GoalKind::Interface:
    good &= checkPropertyName(definition.property);
    break;
  }
  if (!good || (!goal.contract && !bindGoalToSystem(definition, goal)))
    return;
  model->goals.push_back(std::move(goal));
  if (definition.asksForAll)
    addGoalsImpliedByCheck(definition);
}

/// Completes `check S;`, whose first goal is the last one so far.
void Analyzer::addGoalsImpliedByCheck(const ast::GoalDefinition &definition) {
  const Goal first = model->goals.back();
  for (const ObserverModel *invariant : invariantsOf(first.subject.text, *model, diagnostics.sourceManager())) {
    Goal goal = first;
    goal.kind = Goal::Kind::Satisfies;
    goal.property = {invariants.at(invariant->name)->name.name, first.subject.range};
    if (bindGoalToSystem(definition, goal))
      model->goals.push_back(std::move(goal));
  }
  for (Goal::Kind kind : {Goal::Kind::DeadlockFree, Goal::Kind::StuckFree})
    model->goals.emplace_back(first).kind = kind;
}

//===----------------------------------------------------------------------===//
// Goals about components
//===----------------------------------------------------------------------===//

/// Binds the property to the system; false after an error.
bool Analyzer::bindGoalToSystem(const ast::GoalDefinition &definition, Goal &goal) {
  bool isRepair = definition.goal == ast::GoalDefinition::GoalKind::Repair;
  const ast::Identifier &name = isRepair ? definition.system : definition.subject;
  const SystemModel *system = model->findSystem(name.name);
  if (!system && (componentDefinitions.contains(name.name) || hasComponents(name.name)))
    return false; // It could not be made, for a reason that is reported.
  if (isRepair && system && componentDefinitions.contains(definition.subject.name) &&
      none_of(system->leaves, [&](const SystemLeaf &leaf) { return leaf.definition == definition.subject.name; })) {
    diagnostics
        .error(definition.subject.range,
               "component '" + definition.subject.name + "' is no part of '" + name.name + "'")
        .note(system->range, "'" + name.name + "' is defined here");
    return false;
  }
  if (system && system->hasProvidersOrBuffers && !system->isDefinitionInIsolation &&
      goal.kind != Goal::Kind::Interface && !checkCalls(*system, *model, diagnostics))
    return false;
  if (goal.kind == Goal::Kind::Refines || goal.kind == Goal::Kind::Simulates)
    return true;
  // The names of targets are not indexed yet. If the goal's is an observer, it is the last one.
  bool isLast = !model->observers.empty() && model->observers.back().name == goal.property.text;
  const ObserverModel *observer = isLast ? &model->observers.back() : model->findObserver(goal.property.text);
  if (!observer)
    return !observerDefinitions.contains(goal.property.text) && !invariants.contains(goal.property.text);
  if (!system && goal.kind != Goal::Kind::Interface) {
    if (observer->unbound && observer->unbound->constraints.empty())
      diagnostics
          .error(goal.property.range, "'" + name.name + "' has no components, which " +
                                          (observer->isProperty ? "a property with marked states" : "an observer") +
                                          " needs")
          .note("a system of processes is checked against a `property`, with ERROR in place of a `reject` state");
    else
      diagnostics.error(goal.property.range, "'" + name.name + "' has no components, and so no variables to look at")
          .note(observer->unbound ? "a system of processes is checked against a `property` without constraints"
                                  : "for a system of processes, define a fluent by actions: `fluent F = <on, off>`");
    return false;
  }
  SystemModel plain;
  plain.name = name.name.str();
  plain.range = name.range;
  goal.observer = bindObserver(*observer, system ? *system : plain, *model, diagnostics);
  if (goal.observer && system && observer->unbound && goal.expectation != Goal::Expectation::Vacuous)
    checkObserverLabels(*goal.observer, *system, definition.property.range);
  return goal.observer != nullptr;
}

/// A label of an observer that the system does not have never occurs.
void Analyzer::checkObserverLabels(const BoundObserver &observer, const SystemModel &system, SMRange goal) {
  std::vector<StringRef> known;
  DenseSet<LabelId> isKnown;
  for (const SystemLeaf &leaf : system.leaves) {
    if (!leaf.component)
      return; // The labels of a process are known when it is lowered.
    auto add = [&](LabelId label) {
      for (LabelId changed : labelsInSystem(label, leaf, *model->labels))
        if (!model->labels->isTagged(changed) && isKnown.insert(changed).second)
          known.push_back(model->labels->text(changed));
    };
    for (LabelId label : leaf.component->alphabet)
      add(label);
    for (const std::vector<uint32_t> *used : {&leaf.component->reads, &leaf.component->writes})
      for (uint32_t number : *used)
        add(model->channels[number].label);
  }

  auto checkLabel = [&](LabelId label, SMRange range) {
    StringRef text = model->labels->text(label);
    if (!isKnown.contains(label) &&
        none_of(model->labels->prefixes(label), [&](LabelId front) { return isKnown.contains(front); }))
      diagnostics
          .warning(Warning::AbsentAction, range,
                   "'" + sourceName(model->labels->path(label)) + "' never occurs in '" + system.name + "'" +
                       suggestion(nearestName(diagnostics, text, known)))
          .note(goal, "the goal is here");
  };
  std::set<LabelId> used;
  for (const ObserverState &state : observer.states)
    for (const ObserverTransition &transition : state.transitions)
      for (LabelId label : transition.labels) {
        used.insert(label);
        checkLabel(label, transition.range);
      }
  for (LabelId label : observer.alphabet)
    if (!used.contains(label))
      checkLabel(label, observer.range);
}

} // namespace tenon
