//===- tenon/Core/Solver/Sat.h - Satisfiability of clauses ----------------===//
//
// An incremental solver for propositional clauses (MiniSat 2.2.1: Een and Sorensson, "An Extensible
// SAT-solver", 2003). Variables and clauses can be added between calls; a call may make assumptions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SOLVER_SAT_H
#define TENON_CORE_SOLVER_SAT_H

#include "tenon/Support/Budget.h"

#include "llvm/ADT/ArrayRef.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace tenon {

/// A variable or its negation.
class SatLiteral {
public:
  SatLiteral() = default;
  explicit SatLiteral(uint32_t variable, bool negated = false) : code(2 * variable + negated) {}

  uint32_t variable() const { return code / 2; }
  bool isNegated() const { return code & 1; }
  SatLiteral operator~() const { return SatLiteral(variable(), !isNegated()); }
  friend bool operator==(SatLiteral, SatLiteral) = default;
  friend auto operator<=>(SatLiteral, SatLiteral) = default;

private:
  uint32_t code = 0;
};

/// Deterministic: the same calls get the same answers and the same values.
class SatSolver {
public:
  SatSolver();
  ~SatSolver();
  SatSolver(const SatSolver &) = delete;
  SatSolver &operator=(const SatSolver &) = delete;

  /// Adds a variable and returns its positive literal. The solver makes it false unless it has a reason not to.
  SatLiteral addVariable();
  /// One of the literals must be true. The empty clause makes everything unsatisfiable.
  void addClause(llvm::ArrayRef<SatLiteral> clause);

  /// Limits the total number of conflicts of all searches, which then end with Budget::Limit::States. 0 means no limit.
  void limitConflicts(uint64_t most) { mostConflicts = most; }

  enum class Answer {
    Satisfiable,   ///< value() tells how.
    Unsatisfiable, ///< failedAssumptions() tells which assumptions are to blame.
    Unknown,       ///< limit() tells why.
  };
  /// Looks for values with which all clauses and assumptions are true. What has been learned stays for later calls.
  Answer solve(llvm::ArrayRef<SatLiteral> assumptions, const Budget &budget);

  /// Returns the literal's value in the last answer, which must have been Satisfiable.
  bool value(SatLiteral literal) const;
  /// After an Unsatisfiable answer, returns a sorted set of assumptions that together contradict the clauses. The set
  /// need not be minimal, and is empty if the clauses contradict themselves.
  llvm::ArrayRef<SatLiteral> failedAssumptions() const { return failed; }
  Budget::Limit limit() const { return limitReached; }

  uint64_t variableCount() const { return variables; }
  /// Number of clauses added.
  uint64_t clauseCount() const { return clauses; }

private:
  class Engine;
  std::unique_ptr<Engine> engine;
  uint64_t variables = 0;
  uint64_t clauses = 0;
  uint64_t mostConflicts = 0;
  std::vector<SatLiteral> failed;
  Budget::Limit limitReached = Budget::Limit::None;
};

} // namespace tenon

#endif // TENON_CORE_SOLVER_SAT_H
