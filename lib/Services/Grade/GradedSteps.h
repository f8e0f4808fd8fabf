//===- GradedSteps.h - The arguments of named steps in a grade ------------===//
//
// A named step's arguments are part of its labels only if its model mentions their values. The exercise and a
// submission are separate models, so both must be told which steps' arguments to include.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H
#define TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H

#include "tenon/Lower/LoadedModel.h"

namespace tenon {

struct GradedStep {
  llvm::StringRef word;   ///< The step's name in its component.
  LabelId label = 0;      ///< The step's name in the system.
  bool hasValues = false; ///< True if its labels include its arguments.
};

/// Returns the named steps of a system. A system without components has none.
std::vector<GradedStep> stepsOf(llvm::StringRef system, Lowering &lowering);

/// Returns the names that are followed by a further part in some label of the table, such as `put` for `put[1]`.
llvm::StringSet<> namesWithValues(const LabelTable &labels);

/// Loads a model in which the steps named in `words` have their arguments in their labels. A name is skipped if its
/// steps differ in their types. Afterwards, `options` has the names that were used.
std::unique_ptr<LoadedModel> loadWithArguments(const llvm::StringSet<> &words, SemaOptions &options,
                                               llvm::function_ref<std::unique_ptr<LoadedModel>()> load);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H
