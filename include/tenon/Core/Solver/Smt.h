//===- tenon/Core/Solver/Smt.h - Satisfiability of terms ------------------===//
//
// The terms of Program/Term.h, decided by Z3 (de Moura and Bjorner, "Z3: An efficient SMT solver", 2008). Z3's headers,
// objects and exceptions stay in the Logic library.
//
// Solving is deterministic, because the cost of a search is counted in Z3's own units of work, not in seconds. The same
// calls on a new context get the same answers and values on any machine, unless the budget of the run ends.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SOLVER_SMT_H
#define TENON_CORE_SOLVER_SMT_H

#include "tenon/Core/Program/Term.h"
#include "tenon/Support/Budget.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// False if the program is linked without Z3. Every query is then Unknown, and no quantifier is eliminated.
bool hasSolver();
/// The reason to give when `what` is not answered because hasSolver() is false.
inline std::string needsSolver(const std::string &what = "the question") {
  return what + " needs the solver Z3; the installed program tenon has it and can answer";
}

class BudgetWatchdog;
class Z3Bridge;

/// A context lets solvers share the terms that were already translated for Z3. Making one costs some milliseconds. The
/// TermContext must outlive it; neither is thread-safe.
class SmtContext {
public:
  explicit SmtContext(TermContext &terms);
  ~SmtContext();
  SmtContext(const SmtContext &) = delete;
  SmtContext &operator=(const SmtContext &) = delete;

  TermContext &terms() const { return termContext; }
  /// Only the Logic library uses the bridge. It is created on first use, because many contexts never need it.
  Z3Bridge &z3() const;

private:
  TermContext &termContext;
  mutable std::unique_ptr<Z3Bridge> bridge;
};

/// While this object lives, all work of the context's solvers is interrupted when the budget ends. SmtSolver::check()
/// does that by itself, but adding a large condition can take long, too.
class SmtWatch {
public:
  SmtWatch(SmtContext &context, const Budget &budget);
  ~SmtWatch();

private:
  std::unique_ptr<BudgetWatchdog> watch;
};

enum class SmtAnswer { Satisfiable, Unsatisfiable, Unknown };

/// About a second of Z3's work (rlimit).
constexpr uint64_t DefaultSmtEffort = 5'000'000;
/// What a unit of effort costs. A check counts it as work, if its budget has a Budget::onWork.
constexpr Work WorkOfSmtEffort = 400;

/// The sorts that a solver's terms use. Bits allows only truth values and words, which are then decided as clauses.
/// Linear allows only truth values and linear arithmetic, and no assumptions. A check is then a single attempt within
/// its effort, and the next one goes on with what it has learned.
enum class SmtTheory { General, Bits, Linear };

/// An incremental solver. Conditions can be added and taken back, and each check may make further assumptions.
class SmtSolver {
public:
  /// `effort` limits the cost of each check.
  explicit SmtSolver(SmtContext &context, uint64_t effort = DefaultSmtEffort, SmtTheory theory = SmtTheory::General);
  ~SmtSolver();
  SmtSolver(const SmtSolver &) = delete;
  SmtSolver &operator=(const SmtSolver &) = delete;

  void setEffort(uint64_t effort);
  void push();
  void pop(unsigned levels = 1);
  /// Asserts the condition until the current level is popped.
  void add(Term condition);
  /// Asserts that the condition is true for all values of the variables.
  void addForAll(llvm::ArrayRef<Term> variables, Term condition);

  /// Whether there are values of all variables for which the conditions and assumptions are true.
  SmtAnswer check(llvm::ArrayRef<Term> assumptions, const Budget &budget);
  SmtAnswer check(const Budget &budget) { return check({}, budget); }
  /// Checks with more conditions, and takes them back. Neither values nor a core can be asked for afterwards.
  SmtAnswer checkWith(llvm::ArrayRef<Term> conditions, Term last, const Budget &budget) {
    push();
    for (Term condition : conditions)
      add(condition);
    add(last);
    SmtAnswer answer = check(budget);
    pop();
    return answer;
  }
  SmtAnswer checkWith(Term condition, const Budget &budget) { return checkWith({}, condition, budget); }

  /// Returns the term's value, or nullopt if it is irrational. Variables that do not matter are 0. Call it after a
  /// Satisfiable answer and before the next call that is not const.
  std::optional<DataValue> value(Term term) const;
  /// After Unsatisfiable, returns the positions of assumptions that contradict each other and the conditions, sorted.
  /// The set need not be minimal.
  llvm::ArrayRef<size_t> core() const;
  /// After Unknown, returns the budget limit that was reached, or None if the theory is too hard, or the effort was not
  /// enough.
  Budget::Limit limit() const;
  /// After Unknown, returns an explanation for the user.
  std::string reason() const;

  TermContext &terms() const { return context.terms(); }

private:
  friend class Z3Bridge;
  class Engine;
  SmtContext &context;
  std::unique_ptr<Engine> engine;
};

/// Finds values for the terms with which the conditions of the solver are true. Each term in turn gets the least value
/// that is possible with those before it. Numbers are ordered 0, 1, 2, … , then -1, -2, …: nearest to zero, without a
/// sign if possible. Among reals that are not integers, smaller denominators come first, up to 16; where none of these
/// is possible, some rational is taken. false comes before true; an array is ordered by its elements,
/// lexicographically. Returns nullopt if the conditions contradict each other, or Z3 does not know, or a value would be
/// irrational.
///
/// The search halves intervals, which takes some queries for each bit of a value that is not 0. The solver is as before
/// when this returns.
std::optional<std::vector<DataValue>> leastValues(SmtSolver &solver, llvm::ArrayRef<Term> terms, const Budget &budget);

/// Whether the condition is true for all values of its variables; nullopt if Z3 does not know.
std::optional<bool> isValid(SmtContext &context, Term condition, const Budget &budget,
                            uint64_t effort = DefaultSmtEffort);

} // namespace tenon

#endif // TENON_CORE_SOLVER_SMT_H
