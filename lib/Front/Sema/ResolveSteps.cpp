//===- ResolveSteps.cpp - `old`, `initially`, `bound` and mappings --------===//

#include "Analyzer.h"
#include "ConditionChecker.h"
#include "ExprChecker.h"
#include "SharedVariables.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

bool Analyzer::isOldCall(const ast::Expr &e) const {
  const auto *call = dyn_cast<ast::CallExpr>(&e);
  return call && call->callee.name == "old" && call->label->parts.size() == 1 &&
         call->label->form == ast::CallForm::Plain && !functions.contains("old") &&
         !operationSignatures.contains("old") && !macroNames.contains("old");
}

void Analyzer::collectNamesUsedInBounds(ArrayRef<const ast::Definition *> definitions) {
  std::vector<ast::Node> pending;
  for (const ast::Definition *definition : definitions)
    if (const auto *written = dyn_cast<ast::RestrictionDefinition>(definition); written && written->isBound)
      pending.emplace_back(written->condition);
  DenseSet<const ast::FunctionStatement *> called;
  auto note = [&](ast::Node node) {
    if (const auto *name = node.as<ast::NameExpr>())
      namesUsedInBounds.insert(name->name);
    if (const auto *path = node.as<ast::PathExpr>()) {
      namesUsedInBounds.insert(path->root.name);
      for (const ast::PathStep &step : path->steps)
        namesUsedInBounds.insert(step.name.name);
    }
    if (const auto *call = node.as<ast::CallExpr>())
      if (const auto *function = functions.lookup(call->callee.name); function && called.insert(function).second)
        pending.emplace_back(function);
    return true;
  };
  while (!pending.empty()) {
    ast::Node next = pending.back();
    pending.pop_back();
    ast::walk(next, note);
  }
}

/// Adds an `initially` or `bound` to a system if it has the variables. Otherwise reports why not, and returns false.
static bool addRestriction(SystemModel &system, const ast::RestrictionDefinition &written,
                           const UnboundConstraint &condition, DiagnosticEngine &diagnostics) {
  ir::ExprRef bound =
      systemHasVariablesOf(condition, system, diagnostics) ? bindCondition(condition, system, diagnostics) : nullptr;
  if (bound)
    system.restrictions.push_back({&written, written.condition->range, written.isBound, bound});
  return bound != nullptr;
}

/// Whether a component of the system uses one of the shared variables of a condition.
static bool sharesVariableWith(const SystemModel &system, const UnboundConstraint &condition,
                               DiagnosticEngine &diagnostics) {
  DiagnosticEngine unheard(diagnostics.sourceManager());
  return any_of(checkCondition(condition, system, unheard).sharedVariableUses, [&](const ast::Identifier &use) {
    return any_of(system.leaves, [&](const SystemLeaf &leaf) {
      return leaf.component && is_contained(map_range(leaf.component->shared, declaredNameOf), use.name);
    });
  });
}

void Analyzer::defineInitiallyAndBound(ArrayRef<const ast::Definition *> definitions) {
  currentSourceOrder = 0;
  for (const ast::Definition *definition : definitions) {
    ++currentSourceOrder;
    const auto *written = dyn_cast<ast::RestrictionDefinition>(definition);
    if (!written)
      continue;
    scope = Scope();
    environment.clear();
    UnboundConstraint condition = captureCondition(*written->condition);
    condition.isBoundRestriction = written->isBound;
    if (diagnostics.hasErrors())
      continue;
    bool isUsed = false;
    std::vector<Diagnostic>
        obstacles; // Why the condition does not fit the last system tried. A system with a goal takes precedence.
    bool areOfGoal = false;
    StringRef passedOver;
    for (SystemModel &system : model->systems) {
      if (system.name.empty() || system.isFlatteningPending)
        continue;
      DiagnosticEngine own(diagnostics.sourceManager());
      bool fits = addRestriction(system, *written, condition, own), hasGoal = !model->goalsAbout(system.name).empty();
      if (isDefaultBesideComposites(system, *model))
        continue;
      isUsed |= fits;
      if (!fits && hasGoal && sharesVariableWith(system, condition, diagnostics))
        passedOver = system.name;
      if (hasGoal || !areOfGoal)
        obstacles = own.takeSince(0);
      areOfGoal |= hasGoal;
    }
    if (isUsed && !passedOver.empty())
      diagnostics
          .remark(Warning::IgnoredConstruct, written->range,
                  "this does not apply to '" + passedOver + "', which has only some of its variables")
          .note("write one `" + written->word() + "` for each part of the condition");
    if (isUsed)
      model->takeApart = [first = model->takeApart, written, condition, &sources = diagnostics.sourceManager()](
                             const CompositeModel &composite, SystemModel &system) {
        first(composite, system);
        DiagnosticEngine unheard(sources);
        addRestriction(system, *written, condition, unheard);
      };
    else if (obstacles.empty())
      diagnostics.error(written->range, "`" + written->word() + "` is about variables, and the model has no component")
          .note("a process of FSP starts in its first state, and `when` bounds its indices");
    else
      for (const Diagnostic &obstacle : obstacles)
        diagnostics.add(obstacle);
  }
}

bool Analyzer::defineRefinementMapping(const ast::GoalDefinition &definition, Goal &goal) {
  for (const ast::Identifier &side : {definition.subject, definition.property})
    if (!model->findSystem(side.name)) {
      if (!componentDefinitions.contains(side.name) && !hasComponents(side.name))
        diagnostics.error(side.range, "'" + side.name + "' has no components, and so no variables to map")
            .note("without `with { … }`, `refines` compares the actions");
      return false;
    }
  const SystemModel &system = *model->findSystem(definition.subject.name),
                    &specification = *model->findSystem(definition.property.name);
  auto scalarsOf = [&](const ir::ExprRef &e) {
    return compileCondition(ir::make({ir::Op::Tuple, {}, {e}, e->range}), diagnostics);
  };
  unsigned errors = diagnostics.errorCount();
  auto add = [&](const ast::GoalDefinition::Mapped &one) {
    UnboundConstraint left = captureCondition(*one.target), right = captureCondition(*one.value);
    ir::ExprRef target = diagnostics.errorCount() == errors
                             ? checkValue(left, specification, diagnostics, std::nullopt, {}).value
                             : nullptr;
    if (!target)
      return false;
    if (!rootVariableOf(*target) ||
        !all_of(indicesOf(*target), [](const ir::ExprRef &index) { return index->constant != nullptr; })) {
      diagnostics.error(one.target->range, "this is no variable that '" + specification.name + "' uses")
          .note("the left side is a variable of the specification, or a fixed part of one; the right side is its value "
                "in '" +
                system.name + "'");
      return false;
    }
    std::string name = writtenText(one.target->range).str();
    ir::ExprRef value = checkValue(right, system, diagnostics, storedType(*target), "'" + name + "'").value;
    for (auto [index, given] : zip(scope.all(), environment)) {
      SmallString<16> text;
      appendValue(given, *model->labels, text);
      for (size_t at; text != index.name && (at = name.find(("[" + index.name + "]").str())) != std::string::npos;)
        name.replace(at + 1, index.name.size(), text.str().str());
    }
    if (value)
      goal.mapping.push_back({name, target->type, one.value->range, scalarsOf(target), scalarsOf(value)});
    return value != nullptr;
  };
  for (const ast::GoalDefinition::Mapped &one : definition.mapping) {
    scope = Scope();
    environment.clear();
    forEachIndexedInstance(definition.property, one.indices, [&](StringRef) { return add(one); });
  }
  if (goal.mapping.empty() && diagnostics.errorCount() == errors)
    diagnostics.error(definition.mapping.front().target->range,
                      "the mapping names no variable, because its ranges are empty");
  return diagnostics.errorCount() == errors;
}

} // namespace tenon
