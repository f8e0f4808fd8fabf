//===- DataTerms.h - Expressions over columns to terms --------------------===//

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

/// A term and when it is well-defined: divisors are not zero, indices inside, `&&`, `||` and `?:` evaluated from the
/// left as far as needed. An operand counts even where its value cannot matter (`0*(x/y)`).
struct DefinedTerm {
  Term value = nullptr;
  Term defined = nullptr; ///< The constant `true` where it always is.
};

/// What the statements of an ir::Op::Do leave in their variables, and how they fail.
struct ComputedBody {
  llvm::DenseMap<const ir::Variable *, Term> values = decltype(values)();
  Term defined = nullptr;
  FailureCauses causes = {};
  std::vector<SharedAccess> reads = {};
};

using VariableIds = std::function<VariableId(const ir::Variable &)>;

/// Turns expressions that have been laid out into terms. Shared nodes are done once.
class DataTerms {
public:
  /// `variables` has the sorts and outlives this.
  DataTerms(TermContext &terms, llvm::ArrayRef<ProgramVariable> variables, VariableIds idOf)
      : terms(terms), variables(variables), idOf(std::move(idOf)) {}

  DefinedTerm lower(const ir::Expr &e);
  /// For each failure with a text that an expression may meet, the condition under which it meets only that one.
  std::vector<FailureCauses::Cause> namedFailures(const ir::Expr &e);
  /// What an expression that has been lowered touches, up to its first failure (Touches.cpp).
  std::vector<SharedAccess> accessesOf(const ir::Expr &e);
  /// That an index is inside of an array.
  Term isInside(Term index, const Sort &array);
  /// The same for a column. The index of an open one carries its own test.
  Term isInside(Term index, DataType array);
  /// That a number lies within a DataType::parametricRange().
  Term isWithinParametric(Term value, DataType range);

  TermContext &terms;
  const llvm::ArrayRef<ProgramVariable> variables;
  const VariableIds idOf;
  /// It is set if a loop in a function has no bound. The call is undefined then.
  std::optional<Diagnostic> problem;
  llvm::function_ref<bool(llvm::SMRange statement)> mayGoOn = {}; ///< As in StepRules, for the bodies of functions.
  bool trustsRanges = true; ///< An index that the types keep inside of its array is not tested.

private:
  DefinedTerm compute(const ir::Expr &e);
  DefinedTerm lowerOperator(const ir::Expr &e);
  DefinedTerm lowerComputation(const ir::Expr &e);
  DefinedTerm lowerLazily(const ir::Expr &e);
  DefinedTerm lowerBinder(const ir::Expr &e);
  Term termOf(const ir::Variable &variable);
  Term unlessIgnored(llvm::StringRef failure, Term defined);
  Term apply(const ir::Expr &e, llvm::ArrayRef<Term> operands);
  Term applyCount(const ir::Expr &e, Term base, Term count);
  std::vector<SharedAccess> accessesOfBinder(const ir::Expr &e);

  llvm::DenseMap<const ir::Expr *, DefinedTerm> done;
  llvm::DenseMap<const ir::Stmt *, ComputedBody> bodies; ///< The columns of one value share theirs.
  std::vector<llvm::StringRef> failures;                 ///< Those that have been lowered so far.
  llvm::StringRef ignoredFailure;
  DataTerms *strict = nullptr; ///< With an ignored failure, this has lowered the same expressions without one.
  /// It is empty until something with a Touch is lowered.
  llvm::DenseMap<const ir::Expr *, std::vector<SharedAccess>> touched;
};

/// Adds accesses that happen only under a condition. Those that differ in nothing but their conditions become one.
void addAccesses(std::vector<SharedAccess> &list, llvm::ArrayRef<SharedAccess> more, Term condition,
                 TermContext &terms);

/// The ids that the variables of the leaves have in what lowerSystem() makes of a system.
VariableIds variablesOfLeaves(const SystemModel &system);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_DATATERMS_H
