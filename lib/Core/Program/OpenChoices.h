//===- OpenChoices.h - The choices of a step in the making ----------------===//
//
// Two copies of a component have the same indices, and may choose in one step. So each gets indices of its own while
// the step is put together. Only then is it known which inputs are free for them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_PROGRAM_OPENCHOICES_H
#define TENON_LIB_CORE_PROGRAM_OPENCHOICES_H

#include "tenon/Core/Program/ProgramSystem.h"

#include <map>

namespace tenon {

class OpenChoices {
public:
  explicit OpenChoices(const ProgramSystem &system) : system(system) {}

  /// The action of a transition, with the bounds of its choices in its conditions and with the component's own indices.
  const ProgramAction &actionOf(uint32_t component, const ProgramTransition &transition);

  /// Turns the indices of the movers into the last inputs of a step that was made of such actions.
  void close(SystemStep &step) const;

private:
  Term indexOf(uint32_t component, size_t position, const StepChoice &choice) const;

  const ProgramSystem &system;
  std::map<const ProgramTransition *, ProgramAction> actions;
};

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_OPENCHOICES_H
