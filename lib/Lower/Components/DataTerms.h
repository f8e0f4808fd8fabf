//===- DataTerms.h - Translating IR expressions to terms ------------------===//

#ifndef TENON_LIB_LOWER_COMPONENTS_DATATERMS_H
#define TENON_LIB_LOWER_COMPONENTS_DATATERMS_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/IR/Code/Stmt.h"
#include "tenon/Lower/Components/VariableTypes.h"
#include "tenon/Lower/SourceText.h"

#include "llvm/ADT/DenseMap.h"

#include <functional>

namespace tenon {

/// A term, with the condition under which evaluating it succeeds: no divisor is zero, and no index is out of bounds.
/// `&&`, `||` and `?:` short-circuit. Any other operand counts even if its value is irrelevant, as in `0*(x/y)`.
struct DefinedTerm {
  Term value = nullptr;
  Term defined = nullptr; ///< The constant `true` if evaluation never fails.
};

/// The result of executing the statements of an ir::Op::Do: the final values of its variables, and how it can fail.
struct BodyEvaluation {
  llvm::DenseMap<const ir::Variable *, Term> finalValueOfVariable = decltype(finalValueOfVariable)();
  Term defined = nullptr;
  FailureCauses failureCauses = {};
  std::vector<SharedAccess> sharedReads = {};
};

using VariableIdMapper = std::function<VariableId(const ir::Variable &)>;

/// Translates expressions to terms, after the `layout` pass. Each shared node is translated once.
class ExprToTermTranslator {
public:
  /// `variables` supplies the sorts, and must outlive this object.
  ExprToTermTranslator(TermContext &terms, llvm::ArrayRef<ProgramVariable> variables, VariableIdMapper idOf)
      : terms(terms), variables(variables), idOf(std::move(idOf)) {}

  DefinedTerm lower(const ir::Expr &e);
  /// Returns one cause for each failure message that an expression may raise, with the condition under which that
  /// failure alone makes the expression undefined.
  std::vector<FailureCauses::Cause> failureCausesOf(const ir::Expr &e);
  /// Returns the shared accesses that an already lowered expression makes before its first failure (Touches.cpp).
  std::vector<SharedAccess> accessesOf(const ir::Expr &e);
  /// Returns the condition that an index is within the bounds of an array.
  Term indexInBoundsCondition(Term index, const Sort &array);
  /// An overload for an array type. Returns `true` for a parametric array, whose index has its own bounds check.
  Term indexInBoundsCondition(Term index, DataType array);
  /// Returns the condition that a number lies within a DataType::parametricRange().
  Term inParametricRangeCondition(Term value, DataType range);

  TermContext &terms;
  const llvm::ArrayRef<ProgramVariable> variables;
  const VariableIdMapper idOf;
  /// The error if a loop in a function has no bound. The call then counts as undefined.
  std::optional<Diagnostic> unboundedLoopError;
  llvm::function_ref<bool(llvm::SMRange statement)> shouldContinue =
      {};                                 ///< Polled in function bodies. Returns false to stop.
  bool omitsRedundantBoundsChecks = true; ///< True to omit the bounds checks that the types make redundant.

private:
  DefinedTerm lowerUncached(const ir::Expr &e);
  DefinedTerm lowerOperator(const ir::Expr &e);
  DefinedTerm lowerStatementExpression(const ir::Expr &e);
  DefinedTerm lowerShortCircuit(const ir::Expr &e);
  DefinedTerm lowerBinder(const ir::Expr &e);
  Term termOf(const ir::Variable &variable);
  Term registerFailure(llvm::StringRef failure, Term defined);
  Term applyOperator(const ir::Expr &e, llvm::ArrayRef<Term> operands);
  Term applyShiftOrPower(const ir::Expr &e, Term base, Term count);
  std::vector<SharedAccess> accessesOfBinder(const ir::Expr &e);

  llvm::DenseMap<const ir::Expr *, DefinedTerm> loweredTermCache;
  llvm::DenseMap<const ir::Stmt *, BodyEvaluation>
      evaluatedBodyCache; ///< The result of each ir::Op::Do body, which all scalars and arrays of its value share.
  std::vector<llvm::StringRef> failureMessages; ///< The messages of the failures lowered so far.
  /// The message of the failure that this translator treats as success. failureCausesOf() uses it to isolate one
  /// failure.
  llvm::StringRef ignoredFailure;
  ExprToTermTranslator *strictTranslator =
      nullptr; ///< If `ignoredFailure` is set, the translator that ignores no failure.
  /// A cache of each expression's shared accesses. Stays empty until an ir::Op::RecordAccess, which marks an access, is
  /// lowered.
  llvm::DenseMap<const ir::Expr *, std::vector<SharedAccess>> accessCache;
};

/// Appends the accesses `more` to `list`, with `condition` added to the condition of each. Accesses that differ only in
/// their conditions are merged.
void addAccesses(std::vector<SharedAccess> &list, llvm::ArrayRef<SharedAccess> more, Term condition,
                 TermContext &terms);

/// Returns the map from the leaves' IR variables to their IDs in the result of lowerSystem().
VariableIdMapper systemVariableIdMapper(const SystemModel &system);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_DATATERMS_H
