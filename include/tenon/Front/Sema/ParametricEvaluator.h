//===- tenon/Front/Sema/ParametricEvaluator.h - Evaluating FSP with a symbolic N -===//

#ifndef TENON_FRONT_SEMA_PARAMETRICEVALUATOR_H
#define TENON_FRONT_SEMA_PARAMETRICEVALUATOR_H

#include "tenon/Front/Sema/ParametricConstant.h"

namespace tenon {

using ParametricEnvironment = std::vector<ParametricValue>;

/// A label that a pattern denotes if `condition` holds.
struct GuardedLabel {
  LabelId label = LabelTable::Tau;
  ir::ExprRef condition;
  ParametricEnvironment environment; ///< The values of the variables, including those that the pattern binds.
};

/// Evaluates FSP expressions and labels that may depend on a symbolic N. In a label, a range such as `0..N-1` expands
/// to two representative indices. Errors go to the diagnostics, and the results are meaningless after one.
class ParametricEvaluator {
public:
  ParametricEvaluator(ParametricConstant &parametric, LabelTable &labels, Evaluator &plain)
      : parametric(parametric), labels(labels), concreteEvaluator(plain) {}

  ParametricValue evaluate(const Expression &e, const ParametricEnvironment &env);
  ir::ExprRef evaluateNumber(const Expression &e, const ParametricEnvironment &env);
  ir::ExprRef evaluateCondition(const Expression &e, const ParametricEnvironment &env);
  /// Returns the bounds of a range as a Span. Returns null if they are constant, or if the index is not a range.
  ir::ExprRef symbolicBoundsOf(const IndexPattern &index, const ParametricEnvironment &env);
  std::vector<ParametricValue> valuesOf(const IndexPattern &index, const ParametricEnvironment &env);
  /// Returns an environment for each combination of values.
  std::vector<ParametricEnvironment> indexCombinationsOf(llvm::ArrayRef<IndexPattern> indices,
                                                         const ParametricEnvironment &env);
  std::vector<GuardedLabel> expand(const LabelPattern &pattern, const ParametricEnvironment &env);
  /// Returns the labels of a set. Declines the model if the membership of a label depends on a symbolic value.
  std::vector<LabelId> labelsOf(const SetPattern &set, const ParametricEnvironment &env);
  /// Returns the (old, new) pairs of a relabeling.
  std::vector<std::pair<LabelId, LabelId>> relabelPairsOf(llvm::ArrayRef<const RelabelPattern *> clauses,
                                                          const ParametricEnvironment &env);
  /// If a value is the index of a family's representative, as `i` is in `a[i:0..N-1]` outside the family's own code,
  /// returns that representative.
  static std::optional<MemberIndex> representativeOf(const ParametricValue &value);
  static ParametricValue numberOfRepresentative(MemberIndex partner);

  bool hasFailed() const { return concreteEvaluator.diagnosticEngine().hasErrors(); }

  /// The family representative whose code is being evaluated, if any. That code cannot name another member of the
  /// family in its labels.
  std::optional<MemberIndex> currentRepresentative;

private:
  ParametricValue evaluateOperator(const Expression &e, const ParametricEnvironment &env);
  ParametricValue evaluateLabelOperator(const Expression &e, const ParametricEnvironment &env);
  std::vector<GuardedLabel> expand(const SetPattern &set, const ParametricEnvironment &env);
  std::vector<GuardedLabel> expand(const LabelPattern::Part &part, const ParametricEnvironment &env);
  std::vector<GuardedLabel> expandAsIndex(const ParametricValue &value, llvm::SMRange range,
                                          const ParametricEnvironment &env);

  ParametricConstant &parametric;
  LabelTable &labels;
  Evaluator &concreteEvaluator;
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_PARAMETRICEVALUATOR_H
