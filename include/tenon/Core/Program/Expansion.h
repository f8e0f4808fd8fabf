//===- tenon/Core/Program/Expansion.h - Writing binders and choices out ---===//
//
// The compiled steps run binders and choices as loops. Solvers, diagrams and the proof of symmetry need a copy for each
// value instead, and make these for themselves.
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
  bool choices = true; ///< Each transition with choices becomes its copies.
  bool binders = true; ///< Each binder becomes a term over its instances.
  /// With `binders`, what TermNode::hasWideArithmetic() means becomes sums, products, quotients and cases.
  bool arithmetic = false;
  uint64_t maxCopies = uint64_t(1) << 20;    ///< Of all transitions together. A copy takes about a kilobyte.
  uint64_t maxInstances = uint64_t(1) << 23; ///< Of all binders together.
};

/// Why something cannot be written out.
struct ExpansionFailure {
  enum class Kind : uint8_t {
    Unbounded,  ///< The types give an index no bounds.
    TooMany,    ///< There would be more copies or instances than the options allow.
    Arithmetic, ///< The operands of a power or of an operator on bits have no small bounds.
    OutOfBudget,
  };
  Kind kind = Kind::OutOfBudget;
  Budget::Limit limit = Budget::Limit::States; ///< For OutOfBudget, it is the one that the budget has reached.
  llvm::SMRange range = {};                    ///< Of the transition or the variable. A single term has none.

  /// A clause for the user, which names the line if `sources` is not null.
  std::string describe(const llvm::SourceMgr *sources, const Budget &budget) const;
};

/// Each of these changes its first argument, which is of no use after a failure. The values of an index are those that
/// interval arithmetic allows, given the ranges of `variables`. The time is linear in the result, and is spent from the
/// budget.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(Term &term, llvm::ArrayRef<ProgramVariable> variables,
                                                            TermContext &terms, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// The locations stay, and so do the transitions without choices. Copies that can neither happen nor fail are left out.
/// The others stand in the order of their values, and say what they stem from (ProgramTransition::origin). `variables`
/// is the table that the actions speak of, which may be the program's own.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(Program &program, llvm::ArrayRef<ProgramVariable> variables,
                                                            TermContext &terms, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// The same for all components, the monitor and the initializers.
[[nodiscard]] std::optional<ExpansionFailure> expandBinders(ProgramSystem &system, const Budget &budget,
                                                            const ExpansionOptions &options = {});

/// The results of a Loop as terms over its rounds. `simplified` gives an equal term for each test and value, and the
/// rounds end at a test that it makes false. The results mean nothing once `allowsRound` has refused one.
std::vector<Term> writtenOutLoop(Term loop, TermContext &terms, llvm::function_ref<Term(Term)> simplified,
                                 llvm::function_ref<bool()> allowsRound);

/// Leaves only terms that a solver has. If the choices have many values, they stay, and are inputs to the solver.
[[nodiscard]] std::optional<ExpansionFailure> expandForSolver(ProgramSystem &system, const Budget &budget);

/// About how much expandBinders() would make. Without bounds, an index counts as 2^64 values.
struct ExpansionSize {
  double copies = 0, instances = 0;
};
/// The time is linear in the system as it is.
ExpansionSize sizeOfExpansion(const ProgramSystem &system);
/// About how many copies the choices have that are possible if the variables have these narrower ranges.
double countCopies(const ProgramSystem &system, llvm::ArrayRef<ProgramVariable> narrowed);

/// Whether expandBinders() would change anything. It takes O(transitions) time.
bool needsExpansion(const ProgramSystem &system, const ExpansionOptions &options = {});

} // namespace tenon

#endif // TENON_CORE_PROGRAM_EXPANSION_H
