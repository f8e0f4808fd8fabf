//===- tenon/Engines/AssumeGuarantee/QuotedSteps.h - Steps without a source -===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H
#define TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H

#include "tenon/Core/Program/Program.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// No statement names the flags that start a thread, the sleepers of a condition variable or the columns of a shared
/// list. A component that is an assumption therefore quotes such a step of its part as an action, like `does.starts`.
class QuotedSteps {
public:
  /// The part must have its variables, and outlive this. The time is quadratic in its steps.
  QuotedSteps(const Program &part, LabelTable &labels);

  /// Replaces these steps by their actions, and returns comments that explain them.
  std::string quoteIn(Program &assumption) const;
  /// The step that an action stands for, or null.
  const ProgramTransition *stepOf(LabelId action) const { return steps.lookup(action); }

private:
  const LabelTable &labels;
  llvm::MapVector<LabelId, const ProgramTransition *> steps;
};

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_QUOTEDSTEPS_H
