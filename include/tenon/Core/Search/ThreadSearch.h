//===- tenon/Core/Search/ThreadSearch.h - What single threads can do for ever -===//
//
// Weak fairness, stuck threads, spurious wakeups and bounds are about what steps mean for threads, where the searches
// of Liveness.h see only labels. These searches go through the strongly connected components as those do, and cost a
// few times as much.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_THREADSEARCH_H
#define TENON_CORE_SEARCH_THREADSEARCH_H

#include "tenon/Core/Search/Liveness.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// What the rules of a network mean for its threads. Each set has a bit for each thread.
struct ThreadRoles {
  struct Role {
    llvm::BitVector moves; ///< A step is a move of these.
    llvm::BitVector due;   ///< Where it is enabled, these are able to move.
    llvm::BitVector acts;  ///< With it, these do more than compute and read.
    bool isCrash = false;
    bool isUnfair = false;   ///< Nobody has to take it, so a run may rest before it.
    bool isSpurious = false; ///< It may happen at any time, or never, like the end of a wait without a signal.
    bool isCut = false;      ///< The bound cuts it. It makes threads able to move, and leads to the state `beyond`.
  };
  std::vector<std::string> names;
  llvm::DenseMap<LabelId, Role> byRule; ///< A rule that is not here is nobody's.
  /// Fairness makes these threads move if they are able to again and again, and not only if they stay able. Each duty
  /// of a `weak` or `strong` statement counts as a thread.
  llvm::BitVector strong;
  /// Whether a thread has ended, is idle or need not get on for another reason, given the state of each component.
  std::function<bool(uint32_t thread, llvm::ArrayRef<StateId> states)> mayRest;

  /// If a bound cuts some step, the network has one component, with a state that stands for all that lies beyond the
  /// bound. The steps into that state are seen as this label, and so is its only step, which is a loop.
  std::optional<LabelId> beyond;
  struct Freed {
    llvm::BitVector surely;  ///< A run has been found for each of these.
    llvm::BitVector perhaps; ///< For each of these, there is neither a run nor a proof that none exists.
  };
  /// Which of the `waiting` threads could act or come to rest after a state in which a step is cut, if no step were cut
  /// and no range tested. Crashes and spurious wakeups do not count. There is no result if the budget ends.
  std::function<std::optional<Freed>(StateId state, const llvm::BitVector &waiting, const Budget &budget)> freedBeyond;

  bool hasSpuriousSteps() const;
  /// Whether the terminal sets of the network are not simply those in which fair choice ends.
  bool changesTerminalSets() const { return beyond || hasSpuriousSteps(); }
};

/// Makes each component a thread, and gives its silent steps a hidden rule of their own, so that they have a role. A
/// component that `onlyWatches` is never stuck, and moves only where it does an action alone.
ThreadRoles separateThreads(Network &network, llvm::function_ref<bool(const Component &)> onlyWatches);

/// This is searchAcceptance() for Choice::Weak. It looks for an accepting cycle on which each thread moves, or is
/// unable to move in some state. A strongly connected component has one if its states and transitions together serve
/// all threads, so unlike the counter of Spin, fairness does not multiply the states (Lichtenstein and Pnueli,
/// "Checking that Finite State Concurrent Programs Satisfy Their Linear Specification", 1985). The cycle goes to the
/// nearest place that serves another thread, again and again.
AcceptanceSearch searchFairCycle(const Network &network, const std::vector<bool> &accepting, const ThreadRoles &threads,
                                 const Budget &budget, const LivenessOptions &options = {});

/// This is searchAcceptance() for Choice::Fair in a network with spurious steps. It looks for an end component with an
/// accepting state: a strongly connected set that only spurious steps leave (de Alfaro, "Formal Verification of
/// Probabilistic Systems", 1997).
AcceptanceSearch searchEndComponent(const Network &network, const std::vector<bool> &accepting,
                                    const ThreadRoles &threads, const Budget &budget,
                                    const LivenessOptions &options = {});

/// This is searchProgress() where ThreadRoles::changesTerminalSets(). The state beyond the bound violates nothing. The
/// sets for a conditional requirement are the largest end components without its labels, and those for any other are
/// terminal once the spurious steps are left out. It lists the nearest set for each requirement.
ProgressSearch searchStarvation(const Network &network, const ThreadRoles &threads,
                                llvm::ArrayRef<ProgressRequirement> requirements, const Budget &budget,
                                const LivenessOptions &options = {});

struct StuckSearch {
  /// It leads to where the `stuck` threads are. Its cycle has a move of each of them that can still compute or read.
  std::optional<Lasso> found;
  llvm::BitVector stuck;
  /// These wait in some terminal set, and it is not known whether the steps beyond the bound could free them.
  llvm::BitVector undecided;
  bool reachesError = false;
  Budget::Limit limit = Budget::Limit::None;
  SearchStatistics statistics;
};

/// Looks for a reachable state from which, without crashes and spurious wakeups, some thread can neither act nor come
/// to rest, even beyond a bound, and the system cannot reach ERROR. There is one if a terminal set of the other steps
/// within the bound is like that. The run to the set is a shortest one, unless the system has more than about 100,000
/// states. Crashes and spurious wakeups double the states.
StuckSearch searchStuck(const Network &network, const ThreadRoles &threads, const Budget &budget,
                        const LivenessOptions &options = {});

} // namespace tenon

#endif // TENON_CORE_SEARCH_THREADSEARCH_H
