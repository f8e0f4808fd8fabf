//===- tenon/IR/Code/Cursor.h - Iterating over the values of an index -----===//
//
// A binder (a quantifier or aggregate) can range only over numbers (Op::Span), a whole type (Op::Every), or a set of
// flags. An index over anything else, such as a list, becomes a binder over positions, and its value is computed from
// the position.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_CURSOR_H
#define TENON_IR_CODE_CURSOR_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// The values that an index ranges over.
struct Values {
  enum class Form { Members, Subsets, Permutations };
  ExprRef whole; ///< A Span, Every, or a container.
  Form form = Form::Members;

  DataType type() const;
  /// Returns true if `whole` can serve directly as the domain of a binder over these values.
  bool isBinderDomain() const;
  /// Returns the maximum number of values, if the types bound it.
  std::optional<llvm::DynamicAPInt> capacity() const;
};

/// Returns the body of a binder, restricted to the values that pass a filter. The filter may be null.
ExprRef filteredBody(Op binder, const ExprRef &filter, const ExprRef &body);
/// Returns a binder whose body uses the Bound `variable`. The values are evaluated once.
ExprRef bindOver(Op binder, const Values &values, const VariableRef &variable, const ExprRef &body,
                 llvm::SMRange range = {});
/// Rewrites a binder over a set of flags as one over the Span of the flags' positions.
ExprRef overPositions(const ExprRef &binder);
/// Finds the first value that passes the filter. `finish` builds the result from the condition that such a value
/// exists, and from that value.
ExprRef firstMatchOf(const Values &values, const VariableRef &variable, const ExprRef &filter,
                     llvm::function_ref<ExprRef(const ExprRef &exists, const ExprRef &value)> finish);
/// Finds the least member of a set for Min, or the greatest for Max, in its type's order. `finish` is as in
/// firstMatchOf().
ExprRef extremeMemberOf(Op binder, const ExprRef &set,
                        llvm::function_ref<ExprRef(const ExprRef &exists, const ExprRef &value)> finish);

/// One index of a `choose` or `for`. The filter may be null.
struct Loop {
  Values values;
  VariableRef variable;
  ExprRef filter;
};
/// Returns true if a `choose` can bind its variable to these values directly. Otherwise it chooses a position, and its
/// first step stores the value at that position.
bool canBindDirectly(const Values &values);
StmtRef chooseAmong(const Loop &index, const StmtRef &body, llvm::SMRange range, bool isWithinStep);
struct LoopTraits {
  bool hasBreak = false, isWithinStep = false;
  Storage storage = Storage::Local; ///< The storage of the variables that hold the positions.
};
/// Returns nested loops that run the body for each combination of values. Outside an atomic step, the loop head reads
/// variables like any other expression. A `break` in the body leaves all the loops.
///
/// The `type` of each While is the type of its positions, each of which it visits at most once. If the body can make
/// choices, the While's operand bounds its iterations. The `order` pass keeps that operand only for a loop within a
/// step, and gives such a loop temporaries in which Lower tracks the choices.
StmtRef forEach(llvm::ArrayRef<Loop> indices, const StmtRef &body, llvm::SMRange range, LoopTraits traits);

} // namespace tenon::ir

#endif // TENON_IR_CODE_CURSOR_H
