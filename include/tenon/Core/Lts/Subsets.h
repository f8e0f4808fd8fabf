//===- tenon/Core/Lts/Subsets.h - The subset construction -----------------===//
//
// Computes the sets of states in which an LTS can be after a word (Rabin and Scott, "Finite automata and their decision
// problems", 1959). Determinization, trace comparison, normal forms and projections differ in how they use these sets
// and how they count the work, so both are left to the caller.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_LTS_SUBSETS_H
#define TENON_CORE_LTS_SUBSETS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Core/Lts/SetStore.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// The subset construction: sets of LTS states that are closed under silent steps, built on demand and numbered from 0.
/// To build the whole automaton, which may be exponentially large, call initial(), and then closureOf() on the targets
/// of movesOf() for each id below size(). No function here checks a budget.
class Subsets {
public:
  using Id = StateId;

  /// How to treat a set that would contain ERROR.
  enum class OnError {
    Absorb, ///< The set becomes ErrorState, which is not the id of a set.
    Keep,   ///< The set has ErrorState as its last member.
    Drop,   ///< ERROR is left out of the set, and movesOf() lists the silent steps to ERROR.
  };

  /// All steps of the members of a set with one action.
  struct Move {
    Action action;
    llvm::ArrayRef<StateId> targets; ///< Sorted, so ERROR is last. Never empty, and may have duplicates.
  };

  /// The states and steps that computing one tau closure has visited, for callers that count their work.
  struct ClosureCost {
    llvm::ArrayRef<StateId>
        states;             ///< The visited states. Empty if OnError::Absorb ended the closure before any silent step.
    size_t silentSteps = 0; ///< The number of silent steps, without those to ERROR.
  };

  /// `lts` must outlive the sets. `silent` has a flag for each action, and actions beyond its end are
  /// visible. By default only tau is silent. O(states).
  Subsets(const Lts &lts, OnError onError, llvm::BitVector silent = llvm::BitVector(1, true));

  /// Excludes these states from all sets. Their steps are not followed.
  void excludeStates(const llvm::BitVector &states);
  /// Makes reaching one of these states equivalent to reaching ERROR.
  void treatAsError(const llvm::BitVector &states);

  /// Returns the id of the tau closure of these states, which may contain duplicates. The cost is that of sorting the
  /// result and visiting its silent steps, or up to all its steps if other actions than tau are silent.
  Id closureOf(llvm::ArrayRef<StateId> states);
  Id initial() { return closureOf(Lts::initial()); }
  /// Returns the set that a visible action leads to, which is empty if no member has the action.
  Id successorSet(Id set, Action action);
  /// Returns the visible steps of a set, sorted by action, in O(m log m) time for m steps. The result is valid until
  /// the next call.
  llvm::ArrayRef<Move> movesOf(Id set);

  /// Returns the members of a set in ascending order. The array is valid until another set is built.
  llvm::ArrayRef<StateId> operator[](Id set) const { return sets[set]; }
  Id size() const { return sets.size(); }
  /// Returns true if `set` is ErrorState or contains it.
  bool hasError(Id set) const { return set == ErrorState || (!sets[set].empty() && sets[set].back() == ErrorState); }
  /// Returns what the last call of closureOf(), initial() or successorSet() has visited. It is valid until the next
  /// such call.
  const ClosureCost &lastClosureCost() const { return latestClosureCost; }

private:
  enum class Status : uint8_t { NotMember, Member, Excluded, Error };

  bool isSilent(Action action) const { return action < silentActionFlags.size() && silentActionFlags[action]; }
  llvm::ArrayRef<StateId> statesOf(Id set) const { return sets[set].drop_back(hasError(set)); }
  void beginSet();
  void add(StateId state);
  bool collapsesToError() const { return reachesError && onError == OnError::Absorb; }
  void followSilentSteps();
  Id endSet();

  const Lts &lts;
  OnError onError;
  llvm::BitVector silentActionFlags; ///< For each action up to the last silent one, whether it is silent.
  std::vector<Status> status;        ///< The status of each state of the LTS.
  SetStore<StateId> sets;

  std::vector<StateId> members; ///< The members of the set under construction.
  bool reachesError = false;
  ClosureCost latestClosureCost;

  std::vector<uint64_t> steps; ///< Packed steps, with the action in the upper 32 bits and the target in the lower.
  std::vector<StateId> targets;
  std::vector<Move> moves;
};

} // namespace tenon

#endif // TENON_CORE_LTS_SUBSETS_H
