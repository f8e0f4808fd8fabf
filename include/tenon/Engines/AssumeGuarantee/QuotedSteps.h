//===- tenon/Engines/AssumeGuarantee/QuotedSteps.h - Unprintable steps ----===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H
#define TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H

#include "tenon/Core/Program/ProgramSystem.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// Names the steps of a part that cannot be printed as source text. No statement can refer to the flags that start a
/// thread, the waiters of a condition variable or the internal variables of a shared list. Nor can a printed step say
/// which of its accesses to shared variables precede its partner's. A printed assumption therefore *quotes* such a step
/// as an action, like `does.starts`.
class QuotedSteps {
public:
  /// `part` must still have its own list of variables, and must outlive this object. Takes time quadratic in its steps.
  QuotedSteps(const Program &part, LabelTable &labels);

  /// Replaces each unprintable step of `assumption` by a placeholder action such as `does.starts`, and returns source
  /// comments that explain the placeholders. `system` must contain the part that this object was built from.
  std::string quoteUnprintableSteps(Program &assumption, const ProgramSystem &system) const;
  /// Returns the step that a placeholder action stands for, or null. The mapping depends only on the part, so a saved
  /// assumption keeps its meaning when the rest of the system changes.
  const ProgramTransition *stepOf(LabelId action) const { return stepOfPlaceholder.lookup(action); }

private:
  void addPlaceholderAction(const ProgramTransition &step);
  bool isPrintable(const ProgramAction &action, bool partnersUseMemory) const;

  const Program &part;
  LabelTable &labels;
  llvm::MapVector<LabelId, const ProgramTransition *> stepOfPlaceholder;
};

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H
