//===- tenon/IR/Code/Cursor.h - Going through the values of an index ------===//
//
// A binder ranges over a Span, over Every or over a set of flags. An index over anything else becomes a binder over
// positions, from which its value is computed.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_CURSOR_H
#define TENON_IR_CODE_CURSOR_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// The values of an index.
struct Values {
  enum class Form { Members, Subsets, Permutations };
  ExprRef whole; ///< A Span, Every, or a container.
  Form form = Form::Members;

  DataType type() const;
  /// Whether `whole` is the domain of a binder with just these values.
  bool areDomain() const;
  /// How many there can be, if the types bound that.
  std::optional<llvm::DynamicAPInt> capacity() const;
};

/// The body of a binder for the values that pass a filter, which may be null.
ExprRef filtered(Op binder, const ExprRef &filter, const ExprRef &body);
/// A binder whose body uses the Bound `variable`. It evaluates the values once.
ExprRef bindOver(Op binder, const Values &values, const VariableRef &variable, const ExprRef &body,
                 llvm::SMRange range = {});
/// The same binder over a Span. If it ranges over a set of flags, the Span has the positions of the flags.
ExprRef overPositions(const ExprRef &binder);
/// The first value that passes the filter. `finish` makes the result of the condition that there is one, and of that
/// value.
ExprRef firstOf(const Values &values, const VariableRef &variable, const ExprRef &filter,
                llvm::function_ref<ExprRef(const ExprRef &exists, const ExprRef &value)> finish);
/// The least member of a set for Min, or its greatest for Max, in the order of its type. `finish` is as above.
ExprRef extremeMemberOf(Op binder, const ExprRef &set,
                        llvm::function_ref<ExprRef(const ExprRef &exists, const ExprRef &value)> finish);

/// What `choose` and `for` have for each index. The filter may be null.
struct Loop {
  Values values;
  VariableRef variable;
  ExprRef filter;
};
/// Whether the variable of a `choose` over these is Bound. Otherwise its first step stores the value.
bool choosesDirectly(const Values &values);
StmtRef chooseAmong(const Loop &index, const StmtRef &body, llvm::SMRange range, bool isWithinStep);
struct LoopTraits {
  bool hasBreak = false, isWithinStep = false;
  Storage storage = Storage::Local; ///< That of the variables which keep the positions.
};
/// The body for each value in turn. Outside of a step, the head reads like any other expression. A `break` in the body
/// leaves all the indices. The `type` of each While is that of its positions, of which it takes each at most once. If
/// the body can choose, the operand of the While says how often it runs at most. The pass `order` keeps that only
/// within a step, and adds two temporaries as the target, in which the translation keeps track of the choices.
StmtRef forEach(llvm::ArrayRef<Loop> indices, const StmtRef &body, llvm::SMRange range, LoopTraits traits);

} // namespace tenon::ir

#endif // TENON_IR_CODE_CURSOR_H
