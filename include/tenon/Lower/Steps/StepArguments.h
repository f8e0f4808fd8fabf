//===- tenon/Lower/Steps/StepArguments.h - The arguments of steps in labels -===//
//
// The label of a named step includes its arguments only if the model mentions their values somewhere
// (ModelSource::spelledSteps). A comparison of two systems depends on the arguments without mentioning them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_STEPS_STEPARGUMENTS_H
#define TENON_LOWER_STEPS_STEPARGUMENTS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Returns the visible names of the steps that have arguments, but whose labels omit them.
llvm::DenseSet<LabelId> stepsWithUnlabeledArguments(const ProgramSystem &system);

/// Puts the arguments into the labels of the steps with these visible names, by sending them on a channel that has no
/// reader. The system comes from lowerSystem(). The time is linear in its size.
void addArgumentsToLabels(ProgramSystem &system, const llvm::DenseSet<LabelId> &names);

} // namespace tenon

#endif // TENON_LOWER_STEPS_STEPARGUMENTS_H
