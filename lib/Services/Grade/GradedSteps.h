//===- GradedSteps.h - The arguments of named steps in a grade ------------===//
//
// A step has its arguments in its labels only if its model names their values. The exercise and a submission are two
// models, so both are told which arguments count.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H
#define TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H

#include "tenon/Lower/LoadedModel.h"

namespace tenon {

struct GradedStep {
  llvm::StringRef word;   ///< The name in its component.
  LabelId label = 0;      ///< What the system calls it.
  bool hasValues = false; ///< Its labels have its arguments.
};

/// The named steps of a system. There are none if it has no components.
std::vector<GradedStep> stepsOf(llvm::StringRef system, Lowering &lowering);

/// The words behind which some label of the table goes on.
llvm::StringSet<> wordsWithValues(const LabelTable &labels);

/// Loads a model whose steps with the names in `words` have their arguments in their labels. A name is left out if its
/// steps differ in their types. `options` is left with the names that were used.
std::unique_ptr<LoadedModel> loadWithArguments(const llvm::StringSet<> &words, SemaOptions &options,
                                               llvm::function_ref<std::unique_ptr<LoadedModel>()> load);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_GRADEDSTEPS_H
