//===- Requirements.cpp - Finding the requirements to check ---------------===//

#include "tenon/Front/Sema/Requirements.h"

#include "Analyzer.h"

#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

std::vector<StringRef> definitionsNamedBy(const ast::Definition &definition) {
  std::vector<StringRef> names;
  if (const auto *goal = dyn_cast<ast::GoalDefinition>(&definition)) {
    names = {goal->subject.name, goal->system.name, goal->property.name};
    for (const auto &clause :
         concat<const ast::GoalDefinition::Clause>(goal->assumptions, goal->guarantees, goal->followed))
      names.push_back(clause.name.name);
  }
  ast::walk(&definition, [&](ast::Node node) {
    if (const auto *instance = node.as<ast::CompositeInstance>())
      names.push_back(instance->name.name);
    else if (const auto *formula = node.as<ast::NameFormula>())
      names.push_back(formula->name.name);
    else if (const auto *reference = node.as<ast::ReferenceBody>())
      for (const ast::SequentialCall &call : reference->calls)
        names.push_back(call.name.name);
    return !node.is<ast::Expr, ast::Statement, ast::Action>();
  });
  return names;
}

StringRef requirementKind(const ast::Definition &definition) {
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition))
    return process->modifiers.observer ? "observer" : process->modifiers.property ? "property" : "";
  if (const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition))
    return composite->modifiers.property ? "property" : "";
  if (const auto *formula = dyn_cast<ast::FormulaDefinition>(&definition))
    return formula->property ? "property" : formula->constraint ? "" : "assertion";
  if (isa<ast::ProgressDefinition>(definition))
    return "progress test";
  return isa<ast::InvariantDefinition>(definition) ? "invariant" : "";
}

/// Whether a definition is a goal that asks a system to satisfy a requirement.
static bool isSatisfiesOrRepairGoal(const ast::Definition &definition) {
  using Kind = ast::GoalDefinition::GoalKind;
  const auto *goal = dyn_cast<ast::GoalDefinition>(&definition);
  return goal && (goal->goal == Kind::Satisfies || goal->goal == Kind::Repair);
}

std::vector<const ast::Definition *> standaloneRequirements(ArrayRef<const ast::Definition *> definitions,
                                                            const Model &model) {
  std::vector<const ast::Definition *> standalone;
  copy_if(definitions, std::back_inserter(standalone), [&](const ast::Definition *definition) {
    return !requirementKind(*definition).empty() && !isa<ast::InvariantDefinition>(definition) &&
           !model.library.contains(definition->name.name);
  });
  if (standalone.empty() || any_of(definitions, IsaPred<ast::SpecDefinition>))
    return {};
  DenseSet<StringRef> parts;
  for (const ast::Definition *definition : definitions)
    for (StringRef name :
         isSatisfiesOrRepairGoal(*definition) ? std::vector<StringRef>() : definitionsNamedBy(*definition))
      if (name != definition->name.name)
        parts.insert(name);
  // If a fluent and a formula have the same name, the name means the fluent.
  for (const ast::Definition *definition : definitions)
    if (isa<ast::FluentDefinition>(definition))
      parts.erase(definition->name.name);
  erase_if(standalone, [&](const ast::Definition *definition) { return parts.contains(definition->name.name); });
  return standalone;
}

static bool canBindFormulaConditions(const TemporalFormula &formula, const SystemModel *system, const Model &model,
                                     DiagnosticEngine &diagnostics) {
  if (formula.op == TemporalFormula::Op::Fluent)
    if (const auto &condition = model.fluents[formula.fluent].condition)
      return system && bindCondition(*condition, *system, diagnostics);
  return (!formula.lhs || canBindFormulaConditions(*formula.lhs, system, model, diagnostics)) &&
         (!formula.rhs || canBindFormulaConditions(*formula.rhs, system, model, diagnostics));
}

bool hasVariablesFor(StringRef requirement, StringRef system, const Model &model, const SourceMgr &sources) {
  DiagnosticEngine unheard(sources);
  const SystemModel *data = model.findSystem(system);
  if (const ObserverModel *observer = model.findObserver(requirement))
    return data && bindObserver(*observer, *data, model, unheard);
  const AssertionModel *assertion = model.findAssertion(requirement);
  return !assertion || canBindFormulaConditions(*assertion->formula, data, model, unheard);
}

/// A requirement is skipped if an explicit goal already names it for the same system.
void Analyzer::addRequirementsToGoals(ArrayRef<const ast::Definition *> definitions) {
  if (none_of(model->goals, std::mem_fn(&Goal::isPart)) || diagnostics.hasErrors())
    return;
  std::vector<const ast::Definition *> standalone = standaloneRequirements(definitions, *model);
  std::vector<Goal> goals;
  for (const Goal &goal : model->goals) {
    goals.push_back(goal);
    if (!goal.isPart || goal.kind != Goal::Kind::StuckFree) // StuckFree is the last goal that a `check S;` expands to.
      continue;
    for (const ast::Definition *requirement : standalone) {
      StringRef system = goal.subject.text, name = requirement->name.name;
      if (!model->goalsAbout(system, name).empty() ||
          !hasVariablesFor(name, system, *model, diagnostics.sourceManager()) || !checkPropertyName(requirement->name))
        continue;
      Goal &part = goals.emplace_back(goal);
      part.kind = Goal::Kind::Satisfies;
      part.property = {name, goal.subject.range};
      if (const ObserverModel *observer = model->findObserver(name))
        part.observer = bindObserver(*observer, *model->findSystem(system), *model, diagnostics);
    }
  }
  model->goals = std::move(goals);
  model->indexNames();
}

} // namespace tenon
