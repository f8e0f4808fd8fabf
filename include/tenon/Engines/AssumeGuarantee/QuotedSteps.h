//===- tenon/Engines/AssumeGuarantee/QuotedSteps.h - Steps without a source -===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H
#define TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H

#include "tenon/Core/Program/ProgramSystem.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// No statement names the flags that start a thread, the sleepers of a condition variable or the columns of a shared
/// list. Nor does a printed step tell which uses of shared variables come before its partner's. A component that is an
/// assumption therefore quotes such a step of its part as an action, like `does.starts`.
class QuotedSteps {
public:
  /// The part must have its variables, and outlive this. The time is quadratic in its steps.
  QuotedSteps(const Program &part, LabelTable &labels);

  /// Replaces the steps that cannot be printed by their actions, and returns comments that explain them. The part
  /// belongs to `system`.
  std::string quoteIn(Program &assumption, const ProgramSystem &system) const;
  /// The step that an action stands for, or null. The rest of the system has no say in that, so that a file keeps its
  /// meaning when the rest changes.
  const ProgramTransition *stepOf(LabelId action) const { return steps.lookup(action); }

private:
  void addName(const ProgramTransition &step);
  bool isPrintable(const ProgramAction &action, bool partnersUseMemory) const;

  const Program &part;
  LabelTable &labels;
  llvm::MapVector<LabelId, const ProgramTransition *> steps;
};

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H
