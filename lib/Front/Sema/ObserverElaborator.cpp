//===- ObserverElaborator.cpp - Properties and observers with data --------===//

#include "ObserverElaborator.h"

#include "DataSyntax.h"
#include "ExprChecker.h"

#include "tenon/Front/Sema/Conditions.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Elaboration
//===----------------------------------------------------------------------===//

std::shared_ptr<const UnboundObserver> ObserverElaborator::run() {
  StringRef kind = definition.modifiers.observer ? "an observer" : "a property with constraints or marked states";
  auto refuse = [&](SMRange range, StringRef what) { analyzer.diagnostics.error(range, kind + " cannot be " + what); };
  const ast::Modifiers &modifiers = definition.modifiers;
  if (modifiers.deterministic || modifiers.minimal || modifiers.compose)
    refuse(definition.name.range, modifiers.deterministic ? "'deterministic'"
                                  : modifiers.minimal     ? "'minimal'"
                                                          : "'compose'");
  if (definition.hasRelabels && !definition.relabels.empty())
    refuse(definition.relabels.front()->range, "relabelled: write the labels as the system has them");
  if (definition.hiding)
    refuse(definition.hiding->range, "hidden in part");
  result->states = build(definition.locals);
  for (const RawState &state : result->states)
    for (const RawTransition &transition : state.transitions)
      if (transition.action.isElse &&
          any_of(state.transitions, [](const RawTransition &t) { return t.guard && !t.isConstraint; }))
        analyzer.diagnostics
            .error(transition.action.range, "in a property or observer, `[else]` cannot stand beside a guarded action")
            .note("a constraint is taken at once, so the action would never be seen; write the action again with the "
                  "opposite guard");
  if (definition.extension) {
    unsigned errors = analyzer.diagnostics.errorCount();
    const SetPattern *set = analyzer.resolve(*definition.extension);
    if (analyzer.diagnostics.errorCount() == errors)
      analyzer.evaluator.expandSet(*set, analyzer.environment, result->alphabet);
  }
  sort(result->alphabet);
  result->alphabet.erase(std::unique(result->alphabet.begin(), result->alphabet.end()), result->alphabet.end());
  return result;
}

/// FSP's index label has constants and index variables only.
bool ObserverElaborator::isConstraint(const ast::Expr &e) {
  return anySubexpression(e, [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    Slot slot;
    bool isLower = name && !analyzer.mayBeConstant(name->name);
    return hasNonFspOperator(part) || (isLower && !analyzer.scope.find(name->name, slot));
  });
}

size_t ObserverElaborator::constraint(const ast::Expr &e) {
  result->constraints.push_back(analyzer.captureCondition(e));
  return result->constraints.size() - 1;
}

//===----------------------------------------------------------------------===//
// Binding
//===----------------------------------------------------------------------===//

std::shared_ptr<const BoundObserver> bindObserver(const ObserverModel &observer, const SystemModel &system,
                                                  const Model &, DiagnosticEngine &diagnostics) {
  if (!observer.unbound)
    return bindConditions(observer, system, diagnostics);
  unsigned errors = diagnostics.errorCount();
  std::vector<ir::ExprRef> constraints;
  for (const UnboundConstraint &constraint : observer.unbound->constraints)
    constraints.push_back(
        compileCondition(checkCondition(constraint, system, diagnostics, "a constraint").value, diagnostics));
  if (is_contained(constraints, nullptr))
    return nullptr;
  auto bound = std::make_shared<BoundObserver>();
  bound->name = observer.name;
  bound->range = observer.range;
  bound->isProperty = observer.isProperty;
  bound->alphabet = observer.unbound->alphabet;
  for (const RawState &state : observer.unbound->states) {
    ObserverState &result = bound->states.emplace_back();
    result.name = state.name;
    result.range = state.range;
    result.rejecting = !state.accepting;
    for (const RawTransition &transition : state.transitions) {
      ObserverTransition &step = result.transitions.emplace_back();
      step.range = transition.action.range;
      step.labels = transition.action.labels;
      step.isElse = transition.action.isElse;
      step.target = transition.target;
      (transition.isConstraint ? step.constraint : step.guard) = conditionOf(transition, state, constraints);
    }
  }
  return diagnostics.errorCount() == errors ? bound : nullptr;
}

} // namespace tenon
