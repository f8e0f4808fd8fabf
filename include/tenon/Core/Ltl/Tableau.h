//===- tenon/Core/Ltl/Tableau.h - A formula as an automaton, on demand ----===//

#ifndef TENON_CORE_LTL_TABLEAU_H
#define TENON_CORE_LTL_TABLEAU_H

#include "tenon/Core/Ltl/LtlProgression.h"
#include "tenon/Core/Lts/Lts.h"

namespace tenon {

/// A generalized Büchi automaton with marks on transitions. Its states are clauses with the values of the fluents in
/// them (Gastin and Oddoux, "Fast LTL to Büchi Automata Translation", 2001, §4), and it begins in state 0. A run
/// accepts if each until is infinitely often not pending. Only the edges that are asked for cost anything.
class Tableau {
public:
  /// The untils that an edge leaves unfulfilled, as a position in pendingSets().
  using PendingId = uint32_t;
  struct Edge {
    StateId target;
    PendingId pending;
  };

  /// The caller knows the `given` fluents after each step by itself, so the states do not keep them. The pool and the
  /// budget must outlive this.
  Tableau(const LtlPool &pool, LtlId formula, const Budget &budget, llvm::BitVector given = llvm::BitVector());

  /// The number of states so far.
  StateId size() const { return static_cast<StateId>(states.size()); }
  /// The tracked fluents that a state depends on.
  llvm::BitVector support(StateId state) const { return progression.support(states[state].clause); }
  /// The values of these after a step.
  llvm::BitVector valuesAfter(StateId state, Letter letter) const;
  /// The edges for a step after which the fluents have these values. There is no result if the budget ends.
  std::optional<std::vector<Edge>> edges(StateId state, Letter letter, const llvm::BitVector &values);
  /// An edge after which everything is accepted.
  Edge edgeToTruth() { return {number({}, pool.alphabet().initialValues()), numberPending({})}; }
  const std::vector<LtlClause> &pendingSets() const { return untils; }

private:
  struct State {
    LtlClause clause;
    llvm::BitVector values; ///< Those of the fluents that the clause depends on, the others false.
  };
  struct Move {
    LtlClause clause;
    LtlClause pending;
  };
  StateId number(LtlClause clause, llvm::BitVector values);
  PendingId numberPending(const LtlClause &pending);
  std::vector<Move> moves(const LtlClause &clause);
  bool isFulfilled(LtlId until, const LtlClause &next);

  const LtlPool &pool;
  llvm::BitVector given;
  LtlProgression progression;
  std::map<std::vector<uintptr_t>, StateId> numbers;
  std::vector<State> states;
  std::map<LtlClause, PendingId> pendingNumbers;
  std::vector<LtlClause> untils;
};

} // namespace tenon

#endif // TENON_CORE_LTL_TABLEAU_H
