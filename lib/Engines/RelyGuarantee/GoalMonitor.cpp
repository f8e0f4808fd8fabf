//===- GoalMonitor.cpp - The goal of a proof ------------------------------===//

#include "GoalMonitor.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Engines/Contracts/ClauseAutomata.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/Channels/ColumnMessages.h"
#include "tenon/Lower/Properties/FormulaInvariant.h"

using namespace llvm;

namespace tenon::rely {

static const AssertionModel *formulaOf(const Question &question, const Model &model) {
  return model.findDefinition(question.property) ? nullptr : model.findAssertion(question.property);
}

bool isInvariantGoal(const Question &question, const Model &model) {
  const AssertionModel *assertion = formulaOf(question, model);
  return assertion ? assertion->deferredErrors.empty() && isInvariantFormula(*assertion->formula, model)
                   : isInvariant(question.property, model);
}

bool isSupportedGoal(const Question &question, const Model &model) {
  if (question.goalKind != Goal::Kind::Satisfies && question.goalKind != Goal::Kind::Repair)
    return question.goalKind == Goal::Kind::ErrorFree;
  if (isInvariantGoal(question, model))
    return true;
  if (const AssertionModel *assertion = formulaOf(question, model))
    return assertion->deferredErrors.empty() &&
           none_of(fluentsOf(*assertion->formula), [&](uint32_t i) { return model.fluents[i].condition != nullptr; }) &&
           isSafety(model, *assertion->formula, nullptr);
  return !model.findObserver(question.property) && model.findDefinition(question.property);
}

Lowered<void> addGoalMonitor(ProgramSystem &programs, const SystemModel &system, const Question &question,
                             Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (question.property.empty())
    return {};
  const AssertionModel *assertion = formulaOf(question, model);
  if (!assertion)
    return addMonitor(programs, system, question.property, nullptr, lowering);
  if (isInvariantGoal(question, model)) {
    for (uint32_t fluent : fluentsOf(*assertion->formula))
      if (!bindCondition(*model.fluents[fluent].condition, system, lowering.theDiagnostics()))
        return reportedErrors();
    addInvariantMonitor(programs, system, *assertion, Monitor::Role::Invariant, lowering);
    return {};
  }
  Lowered<Component> property = clauseAutomaton({}, {assertion->name, {}}, {}, ChannelNames(system, model), lowering);
  if (!property)
    return std::unexpected(property.error());
  programs.monitor = monitorOf(*property->lts, *programs.terms);
  matchMessagesInMonitor(programs, system, model);
  return {};
}

} // namespace tenon::rely
