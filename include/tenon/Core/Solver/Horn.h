//===- tenon/Core/Solver/Horn.h - Constrained Horn clauses ----------------===//
//
// Relations that satisfy clauses `constraint && body -> head`, found by Spacer, Z3's engine for them (Komuravelli,
// Gurfinkel and Chaki, "SMT-based model checking for recursive programs", 2014).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SOLVER_HORN_H
#define TENON_CORE_SOLVER_HORN_H

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// A condition, for all values of the variables in `forAll`.
struct Lemma {
  std::vector<Term> forAll;
  Term condition = nullptr;

  friend bool operator==(const Lemma &, const Lemma &) = default;
};

/// A relation applied to arguments.
struct HornAtom {
  uint32_t relation = 0;
  std::vector<Term> arguments; ///< In a body, these must be distinct variables.
};

/// Each variable stands for all values. Without a body the constraint alone implies the head; without a head the clause
/// says that the constraint and the body contradict each other.
struct HornClause {
  std::optional<HornAtom> body;
  Term constraint = nullptr;
  std::optional<HornAtom> head;
};

struct HornProblem {
  std::vector<std::vector<Term>> relations; ///< The parameters of each relation, which are distinct variables.
  std::vector<HornClause> clauses;
};

struct HornOptions {
  /// Generalizes over indices of arrays, with quantifiers.
  bool quantifiers = false;
  /// The bound variables of lemmas are numbered from here upwards.
  VariableId firstFresh = 0;
  /// It gives up after so many of Z3's units of effort, which do not depend on the machine. 0 means never.
  uint64_t effort = 0;
};

struct HornAnswer {
  /// Whether the clauses contradict each other, in which case they have no solution.
  SmtAnswer contradiction = SmtAnswer::Unknown;
  /// If the answer is Unsatisfiable, this holds for each relation the conditions over its parameters that together
  /// define it.
  std::vector<std::vector<Lemma>> solution;
  std::string reason;  ///< Why the answer is Unknown.
  uint32_t levels = 0; ///< The number of unfoldings that were considered.
  bool isCut = false;  ///< The answer is Unknown because the effort or the budget has ended.
};

/// Solves the clauses. The call may never return: Z3 is interrupted when the budget ends, but need not react at once.
/// Run it where it can be abandoned (Support/Host/Worker.h). A solution that cannot be read as terms counts as Unknown.
HornAnswer solveHorn(SmtContext &context, const HornProblem &problem, const HornOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SOLVER_HORN_H
