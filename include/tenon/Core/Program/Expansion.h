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
  bool choices = true; ///< Replace each transition that has choices by a copy for each value.
  bool binders = true; ///< Replace each binder by a term over its instances.
  /// With `binders`, also rewrite the operators of TermNode::hasWideArithmetic() to sums, products, quotients and
  /// cases.
  bool arithmetic = false;
  uint64_t maxCopies = uint64_t(1) << 20;    ///< The limit for all transitions together. A copy takes about a kilobyte.
  uint64_t maxInstances = uint64_t(1) << 23; ///< The limit for all binders together.
};

/// Why an expansion has failed.
struct ExpansionFailure {
  enum class Kind : uint8_t {
    Unbounded,  ///< The types give an index no bounds.
    TooMany,    ///< There would be more copies or instances than the options allow.
    Arithmetic, ///< The operands of a power or a bitwise operator have no small bounds.
    OutOfBudget,
  };
  Kind kind = Kind::OutOfBudget;
  Budget::Limit limit = Budget::Limit::States; ///< For OutOfBudget, the limit that was reached.
  llvm::SMRange range = {};                    ///< The source of the transition or variable. Invalid for a single term.

  /// Returns a clause for the user, which names the line if `sources` is not null.
  std::string describe(const llvm::SourceMgr *sources, const Budget &budget) const;
};

/// Expands the binders of a term in place. After a failure of any overload, its first argument is unusable. An index
/// takes the values that interval arithmetic allows, given the ranges of `variables`. The time is linear in the result,
/// and is spent from the budget.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(Term &term, llvm::ArrayRef<ProgramVariable> variables,
                                                            TermContext &terms, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// Expands a program in place, keeping its locations and its transitions without choices. Copies that can neither
/// happen nor fail are left out. The others are ordered by their values, and record their ProgramTransition::origin.
/// `variables` is the table that the actions refer to, which may be the program's own.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(Program &program, llvm::ArrayRef<ProgramVariable> variables,
                                                            TermContext &terms, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// Expands all components, the monitor and the initializers in place.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(ProgramSystem &system, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// Unrolls a Loop, and returns its results as terms. `simplified` returns an equivalent term for each test and value,
/// and unrolling stops at a test that becomes false. The results are meaningless once `allowsRound` has refused an
/// iteration.
std::vector<Term> unrollLoop(Term loop, TermContext &terms, llvm::function_ref<Term(Term)> simplified,
                             llvm::function_ref<bool()> allowsRound);

/// Rewrites the system to terms that a solver supports. Choices with many values stay, and become inputs of the solver.
[[nodiscard]] std::optional<ExpansionFailure> expandForSolver(ProgramSystem &system, const Budget &budget);

/// An estimate of what expandBinders() would create. An unbounded index counts as 2^64 values.
struct ExpansionSize {
  double copies = 0, instances = 0;
};
/// Estimates the size of the expansion, in time linear in the unexpanded system.
ExpansionSize sizeOfExpansion(const ProgramSystem &system);
/// Estimates the number of copies that the choices need if the variables have these narrower ranges.
double countCopies(const ProgramSystem &system, llvm::ArrayRef<ProgramVariable> narrowed);

/// Returns true if expandBinders() would change anything. Takes O(transitions) time.
bool needsExpansion(const ProgramSystem &system, const ExpansionOptions &options = {});

} // namespace tenon

#endif // TENON_CORE_PROGRAM_EXPANSION_H
