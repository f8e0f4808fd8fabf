//===- JointSteps.h - The shared variables of steps with partners ---------===//

#ifndef TENON_LIB_LOWER_MEMORY_JOINTSTEPS_H
#define TENON_LIB_LOWER_MEMORY_JOINTSTEPS_H

#include "../Steps/AtomicSteps.h"
#include "../Steps/StepPaths.h"

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns a JointStep for each communication, call and action on a path, if the component uses shared variables.
/// `notes` come from translateToAtomicSteps() for that path. The body of an operation is never split into the parts
/// before and after its synchronization, so it gets a JointStep::Obstacle only if `mayEndOutOfRange`. The time is the
/// size of the code times the number of synchronizations.
std::vector<JointStep> jointStepsOf(const StepPath &path, llvm::SMRange range, const SharedAccessSummary &notes,
                                    bool mayEndOutOfRange, const ComponentModel &component, const Model &model);

} // namespace tenon

#endif // TENON_LIB_LOWER_MEMORY_JOINTSTEPS_H
