//===- tenon/Front/Sema/OpenEvaluator.h - Evaluating FSP with a symbolic N -===//

#ifndef TENON_FRONT_SEMA_OPENEVALUATOR_H
#define TENON_FRONT_SEMA_OPENEVALUATOR_H

#include "tenon/Front/Sema/OpenConstant.h"

namespace tenon {

using OpenEnvironment = std::vector<OpenValue>;

/// A label that a pattern denotes where the condition holds.
struct GuardedLabel {
  LabelId label = LabelTable::Tau;
  ir::ExprRef condition;
  OpenEnvironment environment; ///< Includes the variables that the pattern binds.
};

/// An Evaluator that supports symbols. A parametric range in a label expands to the two representatives of its family.
/// Errors go to the diagnostics, and the results are meaningless after one.
class OpenEvaluator {
public:
  OpenEvaluator(OpenConstant &open, LabelTable &labels, Evaluator &plain) : open(open), labels(labels), plain(plain) {}

  OpenValue evaluate(const Expression &e, const OpenEnvironment &env);
  ir::ExprRef number(const Expression &e, const OpenEnvironment &env);
  ir::ExprRef condition(const Expression &e, const OpenEnvironment &env);
  /// Returns the bounds of a range as a Span. Returns null if they are constant, or if the index is not a range.
  ir::ExprRef symbolicSpanOf(const IndexPattern &index, const OpenEnvironment &env);
  std::vector<OpenValue> valuesOf(const IndexPattern &index, const OpenEnvironment &env);
  /// Returns an environment for each combination of values.
  std::vector<OpenEnvironment> combinationsOf(llvm::ArrayRef<IndexPattern> indices, const OpenEnvironment &env);
  std::vector<GuardedLabel> expand(const LabelPattern &pattern, const OpenEnvironment &env);
  /// Returns the labels of a set that has no conditions.
  std::vector<LabelId> labelsOf(const SetPattern &set, const OpenEnvironment &env);
  /// Returns the (old, new) pairs of a relabeling.
  std::vector<std::pair<LabelId, LabelId>> pairsOf(llvm::ArrayRef<const RelabelPattern *> clauses,
                                                   const OpenEnvironment &env);
  /// Returns the representative whose number a value is, as seen by a single process.
  static std::optional<MemberIndex> partnerOf(const OpenValue &value);
  static OpenValue numberOf(MemberIndex partner);

  bool hasFailed() const { return plain.diagnosticEngine().hasErrors(); }

  /// Set while evaluating the code of a member, whose labels cannot name another member.
  std::optional<MemberIndex> member;

private:
  OpenValue apply(const Expression &e, const OpenEnvironment &env);
  OpenValue ofLabels(const Expression &e, const OpenEnvironment &env);
  std::vector<GuardedLabel> expand(const SetPattern &set, const OpenEnvironment &env);
  std::vector<GuardedLabel> expand(const LabelPattern::Part &part, const OpenEnvironment &env);
  std::vector<GuardedLabel> asIndex(const OpenValue &value, llvm::SMRange range, const OpenEnvironment &env);

  OpenConstant &open;
  LabelTable &labels;
  Evaluator &plain;
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_OPENEVALUATOR_H
