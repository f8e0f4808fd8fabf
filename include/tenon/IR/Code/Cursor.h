//===- tenon/IR/Code/Cursor.h - Iterating over the values of an index -----===//
//
// A binder (a quantifier or aggregate) can range only over numbers (Op::Span), a whole type (Op::AllValues), or a
// `set<T>`, which is a bit set. An index over anything else, such as a list, becomes a binder over positions, and its
// value is computed from the position.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_CURSOR_H
#define TENON_IR_CODE_CURSOR_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// The values that an index such as `[x:s]` or `[q:subsets(s)]` ranges over.
struct IterationDomain {
  enum class Form { Members, Subsets, Permutations };
  ExprRef collection; ///< A Span, AllValues, or a container.
  Form form = Form::Members;

  DataType valueType() const;
  /// Returns true if a quantifier or aggregate can range over `collection` directly, without going through positions.
  bool isBinderDomain() const;
  /// Returns the maximum number of values, if the types bound it.
  std::optional<llvm::DynamicAPInt> maxValueCount() const;
};

/// Returns the body of a quantifier or aggregate, changed to skip the values for which `filter` is false: for Forall,
/// `!filter || body`. The filter may be null.
ExprRef filteredBody(Op binder, const ExprRef &filter, const ExprRef &body);
/// Returns a quantifier or aggregate in which `variable`, of Storage::Bound, ranges over `values`. The domain is
/// evaluated only once.
ExprRef makeBinderOver(Op binder, const IterationDomain &values, const VariableRef &variable, const ExprRef &body,
                       llvm::SMRange range = {});
/// Rewrites a quantifier or aggregate over a `set<T>` as one over the positions of the set's bits, filtered by
/// membership.
ExprRef asBinderOverPositions(const ExprRef &binder);
/// Returns `finish(exists, first)`, where `first` is the first of `values` that passes the filter, and `exists` the
/// condition that there is one.
ExprRef firstMatchOf(const IterationDomain &values, const VariableRef &variable, const ExprRef &filter,
                     llvm::function_ref<ExprRef(const ExprRef &exists, const ExprRef &value)> finish);
/// Returns `finish(exists, member)`, where `member` is the least (for Min) or greatest (for Max) member of a set in its
/// type's order, and `exists` the condition that the set is not empty.
ExprRef extremeMemberOf(Op binder, const ExprRef &set,
                        llvm::function_ref<ExprRef(const ExprRef &exists, const ExprRef &value)> finish);

/// One index of a `choose` or `for`. The filter may be null.
struct LoopIndex {
  IterationDomain domain;
  VariableRef variable;
  ExprRef filter;
};
/// Returns true if a `choose` can bind its variable to these values directly. Otherwise the `choose` picks a position,
/// and assigns the value at that position to its variable in its first step.
bool canBindDirectly(const IterationDomain &values);
StmtRef chooseAmong(const LoopIndex &index, const StmtRef &body, llvm::SMRange range, bool isWithinStep);
struct LoopTraits {
  bool hasBreak = false, isWithinStep = false;
  Storage cursorStorage = Storage::Local; ///< The storage of the variables that hold the positions.
};
/// Returns nested loops that run the body for each combination of values. Outside an atomic step, reads of shared
/// variables in the loop head take steps as usual. A `break` in the body leaves all the loops.
///
/// Each While has the range of its positions as its `type`, and visits each position at most once. If the body can
/// make nondeterministic choices, the While's operand bounds the number of iterations. The `order` pass keeps that
/// operand only for a loop within an atomic step, and gives such a loop temporaries in which Lower tracks the choices.
StmtRef forEach(llvm::ArrayRef<LoopIndex> indices, const StmtRef &body, llvm::SMRange range, LoopTraits traits);

} // namespace tenon::ir

#endif // TENON_IR_CODE_CURSOR_H
