//===- GradedSteps.h - The arguments of named steps in a grade ------------===//
//
// A named step `put(1)` gets the label `put[1]` only if its model mentions such values, and otherwise the label `put`.
// The exercise and a submission are separate models, so both must be told which steps keep their arguments.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H
#define TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H

#include "tenon/Lower/LoadedModel.h"

namespace tenon {

struct GradedStep {
  llvm::StringRef declaredName;      ///< The step's name in its component.
  LabelId label = 0;                 ///< The step's label in the system, after relabeling.
  bool hasArgumentsInLabels = false; ///< True if the step's labels include its arguments, as in `put[1]`.
};

/// Returns the named steps of a system. A system without components has none.
std::vector<GradedStep> stepsOf(llvm::StringRef system, Lowering &lowering);

/// Returns the names that are followed by a further part in some label of the table, such as `put` for `put[1]`.
llvm::StringSet<> namesWithLabelSuffixes(const LabelTable &labels);

/// Calls `load` so that the steps named in `words` get labels with their arguments, as in `put[1]`. A name is skipped
/// if the model would then not compile, as when steps of that name have different argument types. On return,
/// `options.spelledSteps` has the names that were used.
std::unique_ptr<LoadedModel> loadWithStepArguments(const llvm::StringSet<> &words, SemaOptions &options,
                                                   llvm::function_ref<std::unique_ptr<LoadedModel>()> load);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H
