//===- StepArguments.cpp - The arguments of steps in labels ---------------===//

#include "tenon/Lower/Steps/StepArguments.h"

#include "../Channels/SystemChannels.h"
#include "../Memory/SystemMemory.h"

using namespace llvm;

namespace tenon {

static bool isNamedStepWithoutMessage(const ProgramAction &action) {
  return action.signature && !action.communicates();
}

DenseSet<LabelId> stepsWithUnlabeledArguments(const ProgramSystem &system) {
  DenseSet<LabelId> names;
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions)
      if (const ProgramAction &action = transition.action;
          isNamedStepWithoutMessage(action) && !action.arguments.empty())
        names.insert(system.visible(action.label));
  names.erase(LabelTable::Tau);
  return names;
}

void addArgumentsToLabels(ProgramSystem &system, const DenseSet<LabelId> &names) {
  for (Program &program : system.components)
    for (ProgramTransition &transition : program.transitions) {
      ProgramAction &action = transition.action;
      if (!isNamedStepWithoutMessage(action) || !names.contains(system.visible(action.label)))
        continue;
      if (std::erase(program.events, action.label) != 0)
        program.channels.insert(lower_bound(program.channels, action.label), action.label);
      convertStepToArgumentSend(action, *system.terms);
      recordSharedVariableOwners(transition, system);
    }
}

} // namespace tenon
