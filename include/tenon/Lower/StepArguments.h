//===- tenon/Lower/StepArguments.h - The arguments of steps in labels -----===//
//
// The label of a step has its arguments only if the model names their values somewhere (ModelSource::spelledSteps). A
// comparison names none, and still depends on them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_STEPARGUMENTS_H
#define TENON_LOWER_STEPARGUMENTS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// The visible names of the steps that have arguments, and no values in their labels.
llvm::DenseSet<LabelId> stepsWithArguments(const ProgramSystem &system);

/// Makes the steps with these visible names write their arguments to a channel that nobody reads. The system comes from
/// lowerSystem(), and the time is linear in it.
void spellArguments(ProgramSystem &system, const llvm::DenseSet<LabelId> &names);

} // namespace tenon

#endif // TENON_LOWER_STEPARGUMENTS_H
