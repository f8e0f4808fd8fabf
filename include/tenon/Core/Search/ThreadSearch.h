//===- tenon/Core/Search/ThreadSearch.h - Liveness with threads -----------===//
//
// Weak fairness, stuck threads, spurious wakeups and bounds depend on which threads take part in each step, while the
// searches of Liveness.h see only labels. The searches here also go through the strongly connected components, and cost
// a few times as much.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_THREADSEARCH_H
#define TENON_CORE_SEARCH_THREADSEARCH_H

#include "tenon/Core/Search/Liveness.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Says for each synchronization rule (label) of a network which threads of the model take part in it, and how. Each
/// bit vector has a bit for each thread.
struct ThreadRoles {
  struct Role {
    llvm::BitVector movingThreads; ///< The threads that move in a step of this rule.
    llvm::BitVector
        enabledThreads; ///< The threads that count as enabled, for fairness, in a state where this rule is enabled.
    llvm::BitVector
        progressingThreads; ///< The threads that make progress in this step, by doing more than computing and reading.
    bool isCrash = false;
    bool isUnfair =
        false; ///< True if fairness does not force the step, so a run may stop forever although it is enabled.
    bool isSpurious = false; ///< True if the step may happen at any time or never, like a spurious wakeup.
    /// True if the step would violate the `bound`. It still counts as enabled for its threads, but leads to a sink
    /// state (see `beyondBoundLabel`).
    bool isPrunedByBound = false;
  };
  std::vector<std::string> names;
  llvm::DenseMap<LabelId, Role> roleOfRule; ///< A rule that is missing here belongs to no thread.
  /// The strongly fair threads, which must move if they are enabled infinitely often, and not only if they stay
  /// enabled. Each fairness obligation of a `weak` or `strong` statement counts as a thread here.
  llvm::BitVector stronglyFairThreads;
  /// Returns true if a thread has ended, is idle or need not progress for another reason, given each component's state.
  std::function<bool(uint32_t thread, llvm::ArrayRef<StateId> states)> mayRest;

  /// Set if a `bound` prunes some step. The network then has one component, with a sink state that represents all
  /// states beyond the bound. This is the visible label of the steps into the sink, and of its only step, a self-loop.
  std::optional<LabelId> beyondBoundLabel;
  struct FreedThreads {
    llvm::BitVector certainlyFreed; ///< The waiting threads that some run beyond the bound was found to unblock.
    llvm::BitVector
        possiblyFreed; ///< The waiting threads for which it is unknown whether a run beyond the bound unblocks them.
  };
  /// Given a state in which the `bound` prunes a step, returns which of the `waiting` threads could make progress or
  /// reach a valid end state if there were no bound and no range checks. Crashes and spurious wakeups do not count.
  /// Returns nullopt if the budget runs out.
  std::function<std::optional<FreedThreads>(StateId state, const llvm::BitVector &waiting, const Budget &budget)>
      unblockedBeyondBound;

  bool hasSpuriousSteps() const;
  /// Returns true if a bound or spurious wakeups let a run under fair choice end in a set of states that is not a
  /// terminal SCC of the network.
  bool changesTerminalSets() const { return beyondBoundLabel || hasSpuriousSteps(); }
};

/// Treats each component as a thread, and returns the resulting roles. The silent steps of each component get their own
/// hidden label, so that they can be attributed to it. A component for which `onlyWatches` is true is never stuck, and
/// counts as moving only in actions that only such components take.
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

/// The searchProgress() for networks with a bound or spurious wakeups (ThreadRoles::changesTerminalSets()). For a
/// conditional requirement, it examines the maximal end components without the required labels. For any other, it
/// examines the SCCs that are terminal once spurious steps are left out. The sink state beyond the bound violates
/// nothing. It lists the nearest violating set for each requirement.
ProgressSearch searchStarvation(const Network &network, const ThreadRoles &threads,
                                llvm::ArrayRef<ProgressRequirement> requirements, const Budget &budget,
                                const LivenessOptions &options = {});

/// The result of searchStuck().
struct StuckSearch {
  /// A lasso into a set of states where the `stuckThreads` make no progress. Its cycle has a move of each of them that
  /// still busy-waits.
  std::optional<Lasso> found;
  llvm::BitVector stuckThreads;
  /// The threads that wait forever in some terminal SCC, but might be unblocked by steps beyond the bound.
  llvm::BitVector undecidedThreads;
  bool reachesError = false;
  Budget::Limit limit = Budget::Limit::None;
  SearchStatistics statistics;
};

/// Looks for a reachable state in which a thread is stuck: without crashes and spurious wakeups, and even beyond a
/// bound, the thread can never make progress or reach a valid end state, and the system cannot reach ERROR. It suffices
/// to examine the terminal SCCs of the remaining steps within the bound. The run to the SCC is a shortest one, unless
/// the system has more than about 100,000 states. Crashes and spurious wakeups double the states.
StuckSearch searchStuck(const Network &network, const ThreadRoles &threads, const Budget &budget,
                        const LivenessOptions &options = {});

} // namespace tenon

#endif // TENON_CORE_SEARCH_THREADSEARCH_H
