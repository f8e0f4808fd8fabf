//===- tenon/Core/Search/ThreadSearch.h - Liveness searches that know threads -===//
//
// Weak fairness, stuck threads, spurious wakeups and bounds depend on what steps mean for threads, while the searches
// of Liveness.h see only labels. The searches here also go through the strongly connected components, and cost a few
// times as much.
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
    llvm::BitVector moves; ///< The threads that move in a step of this rule.
    llvm::BitVector due;   ///< The threads that count as able to move where the rule is enabled.
    llvm::BitVector acts;  ///< The threads that do more than compute and read in this step.
    bool isCrash = false;
    bool isUnfair = false;   ///< True if fairness does not force the step, so a run may rest before it.
    bool isSpurious = false; ///< True if the step may happen at any time or never, like a spurious wakeup.
    /// True if the bound cuts the step. It makes threads able to move, and leads to the state `beyond`.
    bool isCut = false;
  };
  std::vector<std::string> names;
  llvm::DenseMap<LabelId, Role> byRule; ///< A rule that is missing here belongs to no thread.
  /// The strongly fair threads, which must move if they are able to infinitely often, and not only if they stay able.
  /// Each duty of a `weak` or `strong` statement counts as a thread.
  llvm::BitVector strong;
  /// Returns true if a thread has ended, is idle or need not progress for another reason, given each component's state.
  std::function<bool(uint32_t thread, llvm::ArrayRef<StateId> states)> mayRest;

  /// If a bound cuts some step, the network has one component, with a sink state that stands for everything beyond the
  /// bound. This is the visible label of the steps into that state, and of its only step, a self-loop.
  std::optional<LabelId> beyond;
  struct FreedThreads {
    llvm::BitVector certainlyFreed; ///< The threads for which a run has been found.
    llvm::BitVector possiblyFreed;  ///< The threads for which there is neither a run nor a proof that none exists.
  };
  /// Returns which of the `waiting` threads could act or come to rest after a state in which a step is cut, if no step
  /// were cut and no range checked. Crashes and spurious wakeups do not count. Returns nullopt if the budget runs out.
  std::function<std::optional<FreedThreads>(StateId state, const llvm::BitVector &waiting, const Budget &budget)>
      freedBeyond;

  bool hasSpuriousSteps() const;
  /// Returns true if runs under fair choice can end in other sets than the network's terminal sets.
  bool changesTerminalSets() const { return beyond || hasSpuriousSteps(); }
};

/// Makes each component a thread, and gives its silent steps a hidden rule of their own, so that they have a role. A
/// component that `onlyWatches` is never stuck, and moves only where it does an action alone.
ThreadRoles separateThreads(Network &network, llvm::function_ref<bool(const Component &)> onlyWatches);

/// The searchAcceptance() for Choice::Weak. It looks for an accepting cycle on which each thread moves, or is unable to
/// move in some state. A strongly connected component has one if its states and transitions together satisfy this for
/// all threads, so unlike Spin's counter, fairness does not multiply the states (Lichtenstein and Pnueli, "Checking
/// that Finite State Concurrent Programs Satisfy Their Linear Specification", 1985). The cycle is built by repeatedly
/// going to the nearest state or transition that satisfies another thread.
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

/// The result of searchStuck().
struct StuckSearch {
  /// A lasso to where the `stuck` threads are. Its cycle has a move of each of them that can still compute or read.
  std::optional<Lasso> found;
  llvm::BitVector stuck;
  /// The threads that wait in some terminal set, where it is unknown whether steps beyond the bound could free them.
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
