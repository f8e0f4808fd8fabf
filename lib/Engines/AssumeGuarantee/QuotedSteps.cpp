//===- QuotedSteps.cpp - Steps that an assumption cannot write out --------===//

#include "tenon/Engines/AssumeGuarantee/QuotedSteps.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/RuleMeanings.h"

using namespace llvm;

namespace tenon {

/// Whether source can use a column as the number, Boolean, mutex or array from 0 that it is.
static bool hasSourceName(const ProgramVariable &variable) {
  if (variable.isScratch || !variable.written || !variable.written->type.isNumeric())
    return false;
  DataType type = variable.written->type;
  return !type.isArray() || (type.index() == DataType::positions(type.size()) && !variable.written->isMutex);
}

QuotedSteps::QuotedSteps(const Program &part, LabelTable &labels) : labels(labels) {
  for (const ProgramTransition &step : part.transitions) {
    auto isWritable = [&](VariableId id) { return hasSourceName(part.variables[id]); };
    auto isSame = [&](const ProgramTransition *other) { return other->action == step.action; };
    if (step.action.label != LabelTable::Tau || all_of(sharedVariablesOf(step.action, part.variables), isWritable) ||
        any_of(make_second_range(steps), isSame))
      continue;
    std::string stem = "does." + accessNameOf(step, part);
    LabelId action = labels.intern(stem);
    for (unsigned number = 2; steps.contains(action) || is_contained(part.events, action); ++number)
      action = labels.intern(stem + std::to_string(number));
    steps[action] = &step;
  }
}

std::string QuotedSteps::quoteIn(Program &assumption) const {
  std::string comments;
  for (auto [action, step] : steps) {
    comments += "//   " + labels.text(action).str() + ": " + step->shownText() + "\n";
    for (ProgramTransition &transition : assumption.transitions)
      if (transition.action == step->action) {
        transition.action = {};
        transition.action.label = action;
      }
  }
  return comments;
}

} // namespace tenon
