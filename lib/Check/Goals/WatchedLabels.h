//===- WatchedLabels.h - The labels that a question names -----------------===//

#ifndef TENON_LIB_CHECK_GOALS_WATCHEDLABELS_H
#define TENON_LIB_CHECK_GOALS_WATCHEDLABELS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// A callback that gets a label, and a function that finds the label's source range.
using LabelVisitor = llvm::function_ref<void(LabelId, llvm::function_ref<llvm::SMRange()>)>;

inline bool isPropertyOrConstraint(const SystemLeaf &leaf) {
  return leaf.isProperty || leaf.kind == DefinitionKind::Constraint;
}

/// Visits each label that is named by the formulas, fluents, progress tests and properties of a question, or by the
/// properties within its system. Composes nothing.
void forEachLabelInProperties(const Question &question, const SystemModel &system, Lowering &lowering,
                              LabelVisitor visit);
void forEachLabelOf(const AssertionModel &assertion, Lowering &lowering, LabelVisitor visit);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_WATCHEDLABELS_H
