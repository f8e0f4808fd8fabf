//===- tenon/Core/Lts/Subsets.h - The subset construction -----------------===//
//
// The sets of states in which an LTS can be after a word (Rabin and Scott, "Finite automata and their decision
// problems", 1959). Determinization, the comparison of traces, normal forms and projections differ in what they do with
// these sets and in what they charge for them, so both are left to the caller.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_LTS_SUBSETS_H
#define TENON_CORE_LTS_SUBSETS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Core/Lts/SetStore.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Sets of states that are closed under silent steps. They are made on demand, and numbered from 0 in the order in
/// which they first occur. To build the whole automaton, of which there may be exponentially many states, call
/// initial(), and then close the targets of all movesOf() each number below size(). Nothing here asks a budget.
class Subsets {
public:
  using Id = StateId;

  /// What becomes of a set that would have ERROR in it.
  enum class OnError {
    Absorb, ///< It is ErrorState, which is not the number of a set.
    Keep,   ///< It has ErrorState as its last member.
    Drop,   ///< It has only its other members. Silent steps to ERROR are then among its moves.
  };

  /// All steps of the members of a set with one action.
  struct Move {
    Action action;
    llvm::ArrayRef<StateId> targets; ///< They ascend, so ERROR is last, and they may repeat. There is at least one.
  };

  /// What a closure has looked at, for callers that count their work.
  struct Effort {
    llvm::ArrayRef<StateId> states; ///< There are none if it was absorbed before any silent step.
    size_t silentSteps = 0;         ///< Those to ERROR do not count.
  };

  /// `lts` must outlive the sets. `silent` has a flag for each action, and actions beyond its end are visible. By
  /// default only tau is silent. O(states).
  Subsets(const Lts &lts, OnError onError, llvm::BitVector silent = llvm::BitVector(1, true));

  /// These states will be in no set, and their steps are not followed.
  void leaveOut(const llvm::BitVector &states);
  /// To come to one of these states will be the same as to come to ERROR.
  void treatAsError(const llvm::BitVector &states);

  /// The set of these states, which may repeat, and of those that silent steps lead to. It takes the time to visit the
  /// silent steps of the result, or all its steps if more than tau is silent, and to sort its members.
  Id close(llvm::ArrayRef<StateId> states);
  Id initial() { return close(Lts::initial()); }
  /// The set that a visible action leads to. It is empty if no member has the action.
  Id after(Id set, Action action);
  /// The visible steps of a set, in the order of their actions. The result is valid until the next call. O(m log m) for
  /// m steps.
  llvm::ArrayRef<Move> movesOf(Id set);

  /// The members in ascending order. They are valid until the next set is closed.
  llvm::ArrayRef<StateId> operator[](Id set) const { return sets[set]; }
  Id size() const { return sets.size(); }
  /// Whether this is ErrorState, or a set that has kept it.
  bool hasError(Id set) const { return set == ErrorState || (!sets[set].empty() && sets[set].back() == ErrorState); }
  /// The effort of the last call of close(), initial() or after(). It is valid until the next one.
  const Effort &lastEffort() const { return effort; }

private:
  enum class Status : uint8_t { Outside, Member, LeftOut, Error };

  bool isSilent(Action action) const { return action < silent.size() && silent[action]; }
  llvm::ArrayRef<StateId> statesOf(Id set) const { return sets[set].drop_back(hasError(set)); }
  void beginSet();
  void add(StateId state);
  bool isAbsorbed() const { return meetsError && onError == OnError::Absorb; }
  void followSilentSteps();
  Id endSet();

  const Lts &lts;
  OnError onError;
  llvm::BitVector silent;     ///< It ends with the last silent action.
  std::vector<Status> status; ///< By state.
  SetStore<StateId> sets;

  std::vector<StateId> members; ///< Of the set that is being made.
  bool meetsError = false;
  Effort effort;

  std::vector<uint64_t> steps; ///< Each has its action in the upper half, and its target in the lower one.
  std::vector<StateId> targets;
  std::vector<Move> moves;
};

} // namespace tenon

#endif // TENON_CORE_LTS_SUBSETS_H
