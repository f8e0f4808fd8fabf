//===- PendingChoices.h - The choices of a step under construction --------===//
//
// Two instances of a component have the same index variables, and may both choose in one step. So each gets its own
// indices while the step is assembled. Only afterward is it known which input numbers are free for them.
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

  /// Returns the action of a transition, with the component's own indices and with the bounds of its choices in its
  /// conditions.
  const ProgramAction &actionOf(uint32_t component, const ProgramTransition &transition);

  /// Turns the movers' indices into the last inputs of a step that was built from results of actionOf().
  void turnIntoInputs(SystemStep &step) const;

private:
  Term indexOf(uint32_t component, size_t position, const StepChoice &choice) const;

  const ProgramSystem &system;
  std::map<const ProgramTransition *, ProgramAction> actions;
};

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_PENDINGCHOICES_H
