//===- tenon/Front/Sema/OpenEvaluator.h - Expressions and labels of FSP with symbols -===//

#ifndef TENON_FRONT_SEMA_OPENEVALUATOR_H
#define TENON_FRONT_SEMA_OPENEVALUATOR_H

#include "tenon/Front/Sema/OpenConstant.h"

namespace tenon {

using OpenEnvironment = std::vector<OpenValue>;

/// A label that a pattern denotes where the condition holds.
struct GuardedLabel {
  LabelId label = LabelTable::Tau;
  ir::ExprRef condition;
  OpenEnvironment environment; ///< It has the variables that the pattern binds.
};

/// It is like Evaluator. An open range in a label stands for the two representatives. After a problem, which goes to
/// the diagnostics, the results mean nothing.
class OpenEvaluator {
public:
  OpenEvaluator(OpenConstant &open, LabelTable &labels, Evaluator &plain) : open(open), labels(labels), plain(plain) {}

  OpenValue evaluate(const Expression &e, const OpenEnvironment &env);
  ir::ExprRef number(const Expression &e, const OpenEnvironment &env);
  ir::ExprRef condition(const Expression &e, const OpenEnvironment &env);
  /// The bounds of a range as a Span. It is null if they are constants, and for other indices.
  ir::ExprRef symbolicSpanOf(const IndexPattern &index, const OpenEnvironment &env);
  std::vector<OpenValue> valuesOf(const IndexPattern &index, const OpenEnvironment &env);
  /// An environment for each combination of values.
  std::vector<OpenEnvironment> combinationsOf(llvm::ArrayRef<IndexPattern> indices, const OpenEnvironment &env);
  std::vector<GuardedLabel> expand(const LabelPattern &pattern, const OpenEnvironment &env);
  /// The labels of a set that has no conditions.
  std::vector<LabelId> labelsOf(const SetPattern &set, const OpenEnvironment &env);
  /// The pairs (old, new).
  std::vector<std::pair<LabelId, LabelId>> pairsOf(llvm::ArrayRef<const RelabelPattern *> clauses,
                                                   const OpenEnvironment &env);
  /// The representative of which a value is the number, as a single process sees it.
  static std::optional<MemberIndex> partnerOf(const OpenValue &value);
  static OpenValue numberOf(MemberIndex partner);

  bool hasFailed() const { return plain.diagnosticEngine().hasErrors(); }

  /// It is set within the code of a member, whose labels can name no other member.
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
