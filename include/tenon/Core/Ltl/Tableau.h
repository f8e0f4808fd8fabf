//===- tenon/Core/Ltl/Tableau.h - On-the-fly automaton of an LTL formula --===//

#ifndef TENON_CORE_LTL_TABLEAU_H
#define TENON_CORE_LTL_TABLEAU_H

#include "tenon/Core/Ltl/LtlProgression.h"
#include "tenon/Core/Lts/Lts.h"

namespace tenon {

/// A transition-based generalized Büchi automaton with initial state 0. A state is a clause (a conjunction of LTL
/// formulas) together with the values of its fluents (Gastin and Oddoux, "Fast LTL to Büchi Automata Translation",
/// 2001, §4). A run is accepted if no until formula stays pending forever. Edges are built only on demand.
class Tableau {
public:
  /// Identifies the set of until formulas that an edge leaves unfulfilled, as an index into pendingSets().
  using PendingId = uint32_t;
  struct Edge {
    StateId target;
    PendingId pendingSetId;
  };

  /// The fluents in `given` are not stored in states, because the caller supplies their values after
  /// each step. The pool and the budget must outlive this object.
  Tableau(const LtlPool &pool, LtlId formula, const Budget &budget, llvm::BitVector given = llvm::BitVector());

  /// Returns the number of states built so far.
  StateId size() const { return static_cast<StateId>(states.size()); }
  /// Returns the tracked fluents that a state depends on.
  llvm::BitVector support(StateId state) const { return progression.support(states[state].clause); }
  /// Returns the values of the fluents in support() after a step.
  llvm::BitVector valuesAfter(StateId state, Letter letter) const;
  /// Returns the edges from `state` for a step with this letter, after which the fluents have `values`. Returns
  /// nullopt if the budget runs out.
  std::optional<std::vector<Edge>> edges(StateId state, Letter letter, const llvm::BitVector &values);
  /// Returns an edge to the state that accepts everything.
  Edge edgeAcceptingAll() { return {internState({}, pool.alphabet().initialValues()), internPending({})}; }
  const std::vector<LtlClause> &pendingSets() const { return pendingUntils; }

private:
  struct State {
    LtlClause clause;
    llvm::BitVector fluentValues; ///< The values of the fluents that the clause depends on. The others are false.
  };
  struct Move {
    LtlClause clause;
    LtlClause unfulfilledUntils;
  };
  StateId internState(LtlClause clause, llvm::BitVector values);
  PendingId internPending(const LtlClause &pending);
  std::vector<Move> moves(const LtlClause &clause);
  bool isFulfilled(LtlId until, const LtlClause &next);

  const LtlPool &pool;
  llvm::BitVector callerSuppliedFluents;
  LtlProgression progression;
  std::map<std::vector<uintptr_t>, StateId> stateIdOfKey;
  std::vector<State> states;
  std::map<LtlClause, PendingId> idOfPendingSet;
  std::vector<LtlClause> pendingUntils;
};

} // namespace tenon

#endif // TENON_CORE_LTL_TABLEAU_H
