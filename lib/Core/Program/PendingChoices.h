//===- PendingChoices.h - The choices of a step under construction --------===//
//
// Two instances of a component use the same index variables for their nondeterministic choices, and both may choose in
// one step. So each instance gets separate index variables while the step is assembled. These become inputs of the step
// at the end, when it is known which input numbers are unused.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_PROGRAM_PENDINGCHOICES_H
#define TENON_LIB_CORE_PROGRAM_PENDINGCHOICES_H

#include "tenon/Core/Program/ProgramSystem.h"

#include <map>

namespace tenon {

class PendingChoices {
public:
  explicit PendingChoices(const ProgramSystem &system) : system(system) {}

  /// Returns the action of a transition with its choices renamed to index variables that only this component uses. The
  /// bounds of the choices are added to the action's conditions.
  const ProgramAction &actionOf(uint32_t component, const ProgramTransition &transition);

  /// Replaces the index variables that actionOf() has introduced by new inputs, appended to `step.inputs`.
  void turnIntoInputs(SystemStep &step) const;

private:
  Term indexOf(uint32_t component, size_t position, const StepChoice &choice) const;

  const ProgramSystem &system;
  std::map<const ProgramTransition *, ProgramAction> actions;
};

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_PENDINGCHOICES_H
