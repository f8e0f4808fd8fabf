//===- tenon/Core/Program/Expansion.h - Expanding binders and choices -----===//
//
// Compiled steps run binders (such as quantifiers and sums) and choices as loops. Solvers, decision diagrams and
// symmetry proofs need a copy for each value instead, and create these copies with the functions here.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_EXPANSION_H
#define TENON_CORE_PROGRAM_EXPANSION_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

namespace llvm {
class SourceMgr;
} // namespace llvm

namespace tenon {

struct ExpansionOptions {
  bool expandsChoices = true; ///< Replace each transition that has choices by a copy for each value.
  bool expandsBinders =
      true; ///< Replace each binder, such as a quantifier or sum, by a term with one operand for each index value.
  /// If `expandsBinders` is set too, rewrite powers, shifts and bitwise operators (TermNode::hasWideArithmetic()) to
  /// sums, products, quotients and case splits.
  bool expandsArithmetic = false;
  uint64_t maxCopies =
      uint64_t(1) << 20; ///< The maximum number of transition copies in total. A copy takes about a kilobyte.
  uint64_t maxInstances =
      uint64_t(1) << 23; ///< The maximum number of index values that all binders together are expanded for.
};

/// Why an expansion has failed.
struct ExpansionFailure {
  enum class Kind : uint8_t {
    Unbounded,       ///< The bound variable of a binder or choice has no finite range.
    TooMany,         ///< There would be more copies or instances than the options allow.
    OperandsTooWide, ///< The operands of a power or a bitwise operator have no small bounds.
    OutOfBudget,
  };
  Kind kind = Kind::OutOfBudget;
  Budget::Limit limit = Budget::Limit::States; ///< For OutOfBudget, the limit that was reached.
  llvm::SMRange range = {};                    ///< The source of the transition or variable. Invalid for a single term.

  /// Describes the failure as a clause of a message to the user, with the source line if `sources` is not null.
  std::string describe(const llvm::SourceMgr *sources, const Budget &budget) const;
};

/// Replaces the binders (quantifiers, sums, loops) in `term` by their instances. A bound variable takes the values that
/// interval arithmetic allows, given the ranges of `variables`. The time is linear in the result, and is charged to the
/// budget. If any overload fails, its first argument is left unusable.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(Term &term, llvm::ArrayRef<ProgramVariable> variables,
                                                            TermContext &terms, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// Expands the binders and choices of a program in place. Each transition with choices becomes a copy for each
/// combination of values, ordered by these values and with ProgramTransition::originalIndex set. Copies that can
/// neither happen nor fail are left out, and locations are unchanged. `variables` is the table that the actions refer
/// to, which may be the program's own.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(Program &program, llvm::ArrayRef<ProgramVariable> variables,
                                                            TermContext &terms, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// Expands all components, the monitor and the initializers in place.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(ProgramSystem &system, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// Unrolls a TermOp::Loop, and returns a term for each loop-carried value after it. `simplified` is applied to each
/// loop test and value, and unrolling stops at a test that simplifies to false. `allowsIteration` is called before each
/// iteration. If it returns false, the results are meaningless.
std::vector<Term> unrollLoop(Term loop, TermContext &terms, llvm::function_ref<Term(Term)> simplified,
                             llvm::function_ref<bool()> allowsIteration);

/// Rewrites the system to terms that a solver supports. Choices with many values stay, and become inputs of the solver.
[[nodiscard]] std::optional<ExpansionFailure> expandForSolver(ProgramSystem &system, const Budget &budget);

/// An estimate of what expandBinders() would create. An unbounded index counts as 2^64 values.
struct ExpansionSize {
  double transitionCopies = 0, binderInstances = 0;
};
/// Estimates the size of the expansion, in time linear in the unexpanded system.
ExpansionSize sizeOfExpansion(const ProgramSystem &system);
/// Estimates how many transition copies expanding the choices would create, if the variables had the ranges in
/// `narrowed`.
double countCopies(const ProgramSystem &system, llvm::ArrayRef<ProgramVariable> narrowed);

/// Returns true if expandBinders() would change anything. Takes O(transitions) time.
bool needsExpansion(const ProgramSystem &system, const ExpansionOptions &options = {});

} // namespace tenon

#endif // TENON_CORE_PROGRAM_EXPANSION_H
