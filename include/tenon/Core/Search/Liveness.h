//===- tenon/Core/Search/Liveness.h - What a network can do for ever ------===//
//
// Searches for sets of states in which a run can stay for ever. With fair choice (every enabled
// transition has positive probability) a run ends, with probability 1, in a terminal set: a bottom
// strongly connected component of the reachable product. There it takes every transition infinitely often.
//
// Tarjan's algorithm in the form of Couvreur ("On-the-Fly Verification of Linear Temporal Logic", 1999): depth first
// with explicit stacks, the numbers of unexplored successors kept on one of them, so that the search expands no state
// twice. ERROR is not a state: a component that can move to ERROR is not terminal.
//
// A search takes O(transitions) time, and finding the traces may take as long again. Besides the table of states, it
// needs 4 bytes a state, 20 for each state on the search path, and 4 for each successor still to be visited. With
// several jobs, threads compute successors ahead of a large search and keep them while memory allows, at 5 bytes a
// state and 4 a transition.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_LIVENESS_H
#define TENON_CORE_SEARCH_LIVENESS_H

#include "tenon/Core/Search/Compose.h"

#include <optional>
#include <vector>

namespace tenon {

/// A run that goes on for ever: a prefix from the initial state, then a cycle.
struct Lasso {
  Trace prefix;
  std::vector<Step> cycle;         ///< Empty: the run ends after the prefix.
  std::vector<StateId> entry = {}; ///< The state of each component after the prefix.
};

struct LivenessOptions {
  uint64_t maxStates = 0; ///< Give up with Budget::Limit::States at about so many states; 0: never.
  unsigned jobs = 1;      ///< Number of threads. The findings and the counts do not depend on it.
  /// Explore stubborn sets only. The network must have no priority, and whether its observer accepts a run must not
  /// depend on the steps outside of its alphabet. Terminal sets are then parts of those of the network, with the same
  /// actions.
  bool partialOrder = false;
};

/// What has to happen in every terminal set. Labels match exactly, after hiding; the network may lack them.
struct ProgressRequirement {
  bool conditional = false;
  std::vector<LabelId> condition; ///< A conditional requirement applies only to sets with one of these labels.
  std::vector<LabelId> labels;    ///< One of them must occur,
  bool every = false;             ///< or all of them.
  bool mayStop = false;           ///< It asks nothing of a state without steps.
};

/// A terminal set of states.
struct TerminalSet {
  /// The shortest, then least trace to one of its states, and from there a shortest, then least cycle.
  Lasso run;
  std::vector<LabelId> actions; ///< In label order; with LabelTable::Tau first if it has silent steps.
  uint64_t states =
      0; ///< 0: not counted. The run then ends where the violation is certain, and actions may be left out.
  std::vector<LabelId> missing = {}; ///< If the set is not counted, these required labels are known not to occur.
};

struct ProgressSearch {
  /// The terminal sets that violate one requirement.
  struct Violations {
    std::vector<uint32_t> sets; ///< At most MaxListed indices into ProgressSearch::sets, shortest trace first.
    uint64_t count = 0;         ///< How many there are.
  };
  static constexpr size_t MaxListed = 100;

  std::vector<TerminalSet> sets;      ///< Those listed for some requirement, shortest, then least trace first.
  std::vector<Violations> violations; ///< For each requirement.
  bool reachesError = false;
  bool alwaysPassesBound = false;            ///< The only terminal set is the state beyond a bound (ThreadSearch.h).
  Budget::Limit limit = Budget::Limit::None; ///< If a limit was reached, there is no result.
  SearchStatistics statistics;
};

/// All terminal sets that violate some of the requirements. A deadlock or END is a terminal set without actions.
ProgressSearch searchProgress(const Network &network, llvm::ArrayRef<ProgressRequirement> requirements,
                              const Budget &budget, const LivenessOptions &options = {});

enum class Choice {
  Fair,      ///< A reachable terminal set with an accepting state.
  Arbitrary, ///< A reachable cycle through an accepting state.
  Weak       ///< Such a cycle on which each thread moves, or is unable to move in some state.
};

struct AcceptanceSearch {
  /// The accepted run, if there is one. The search finds a terminal set or, under arbitrary choice, part of a strongly
  /// connected component. The run takes the shortest, then least prefix to an accepting state in it, and then the
  /// shortest, then least cycle. Other components may have shorter runs. In a step without movers the observer moves
  /// alone, because the system cannot.
  std::optional<Lasso> found;
  /// Whether an explored state can move to ERROR. If no run was found, the search has explored everything.
  bool reachesError = false;
  Budget::Limit limit = Budget::Limit::None;
  SearchStatistics statistics;
};

/// Searches the product of a network with its observer for a run that the observer accepts. `accepting` tells its
/// accepting states. Ends as soon as the answer is known. For fair choice the observer has to be deterministic and
/// complete from its accepting states on.
AcceptanceSearch searchAcceptance(const Network &network, const std::vector<bool> &accepting, Choice choice,
                                  const Budget &budget, const LivenessOptions &options = {});

/// Finds a shortest, then least trace that takes the observer to ERROR. The system may reach ERROR too, which just ends
/// that run. The search is breadth first, uses one thread, and needs 8 bytes more a state than searchSafety().
AcceptanceSearch searchObserverError(const Network &network, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SEARCH_LIVENESS_H
