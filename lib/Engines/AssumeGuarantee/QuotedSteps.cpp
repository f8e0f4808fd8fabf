//===- QuotedSteps.cpp - Steps that cannot be printed as source -----------===//

#include "tenon/Engines/AssumeGuarantee/QuotedSteps.h"

#include "AssumptionCheck.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/Finite/RuleMeanings.h"

using namespace llvm;

namespace tenon {

/// Returns true if source text can refer to the variable directly, as a number, Boolean, mutex or zero-based array.
static bool isPrintableVariable(const ProgramVariable &variable) {
  if (variable.isScratch || !variable.sourcePath || !variable.sourcePath->variableType.isNumeric())
    return false;
  DataType type = variable.sourcePath->variableType;
  return !type.isArray() || (type.index() == DataType::zeroBasedRange(type.size()) && !variable.sourcePath->isMutex);
}

static bool usesOnlyPrintableVariables(const ProgramAction &action, const Program &part) {
  return all_of(sharedVariablesOf(action, part.variables),
                [&](VariableId id) { return isPrintableVariable(part.variables[id]); });
}

static bool usesMutex(const ProgramAction &action, const Program &part) {
  return any_of(sharedVariablesOf(action, part.variables),
                [&](VariableId id) { return part.variables[id].sourcePath && part.variables[id].sourcePath->isMutex; });
}

/// Returns true if a step only locks or unlocks a mutex. printPart() can print no other use of a mutex.
static bool isMutexCall(const ProgramAction &action) {
  if (action.label != LabelTable::Tau || action.stores.size() != 1)
    return false;
  const ProgramAction::Store &store = action.stores.front();
  return isConstant(store.value) && all_of(action.variablesRead(), [&](VariableId id) { return id == store.variable; });
}

QuotedSteps::QuotedSteps(const Program &part, LabelTable &labels) : part(part), labels(labels) {
  // Saved assumptions refer to steps by these names, so the order in which they are numbered is part of the format.
  for (const ProgramTransition &step : part.transitions)
    if (step.action.label == LabelTable::Tau && !usesOnlyPrintableVariables(step.action, part))
      addPlaceholderAction(step);
  for (const ProgramTransition &step : part.transitions)
    if (isIncomingCall(step.action) || !sharedVariablesOf(step.action, part.variables).empty())
      addPlaceholderAction(step);
}

void QuotedSteps::addPlaceholderAction(const ProgramTransition &step) {
  if (any_of(make_second_range(stepOfPlaceholder),
             [&](const ProgramTransition *other) { return other->action == step.action; }))
    return;
  std::string stem = "does.";
  if (step.action.label == LabelTable::Tau)
    stem += nameOfSharedAccess(step, part);
  else if (const PathPart &first = labels.path(step.action.label).front(); !first.isNumber())
    stem += first.text();
  else
    stem += "action";
  LabelId action = labels.intern(stem);
  for (unsigned number = 2; stepOfPlaceholder.contains(action) || is_contained(part.events, action); ++number)
    action = labels.intern(stem + std::to_string(number));
  stepOfPlaceholder[action] = &step;
}

bool QuotedSteps::isPrintable(const ProgramAction &action, bool partnersUseMemory) const {
  if (!usesOnlyPrintableVariables(action, part))
    return false;
  if (usesMutex(action, part))
    return isMutexCall(action);
  // An incoming call of an operation can only be printed if it is enabled at the initial location. That excludes the
  // operations of a thread, which accepts no calls before its start.
  if (isIncomingCall(action))
    return any_of(part.transitionsFrom(part.initial),
                  [&](const ProgramTransition &first) { return first.action == action; });
  // A printed step performs all its stores after the communication. That matters only if a partner uses shared
  // variables in the same step.
  return action.label == LabelTable::Tau || !partnersUseMemory;
}

std::string QuotedSteps::quoteUnprintableSteps(Program &assumption, const ProgramSystem &system) const {
  bool partnersUseMemory = doPartnersShareVariables(system);
  std::string comments;
  for (auto [action, step] : stepOfPlaceholder) {
    if (isPrintable(step->action, partnersUseMemory))
      continue;
    std::string meaning = step->shownText();
    if (step->action.label != LabelTable::Tau)
      meaning = "the whole step with " +
                describeAction(step->action, meaning, labels, [&](VariableId id) { return part.variables[id].name; });
    comments += "//   " + labels.text(action).str() + ": " + meaning + "\n";
    for (ProgramTransition &transition : assumption.transitions)
      if (transition.action == step->action) {
        transition.action = {};
        transition.action.label = action;
      }
  }
  return comments;
}

} // namespace tenon
