//===- tenon/Core/Search/RunSearch.h - Search for accepting runs ----------===//
//
// A depth-first search of the product of a system and an automaton, both built on the fly. A *duty* is a generalized
// Büchi acceptance condition: an until formula that must be fulfilled, or an enabled thread that must move. Each step
// leaves some duties pending. An SCC has a fair and accepting run if no duty is pending on all of its steps (Couvreur,
// "On-the-Fly Verification of Linear Temporal Logic", 1999).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_RUNSEARCH_H
#define TENON_CORE_SEARCH_RUNSEARCH_H

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Core/Search/StateGraph.h"

namespace tenon {

/// A bit set of up to 64 acceptance conditions (duties), such as until formulas and fairness for threads. The search
/// tries to fulfill those with higher bits first.
using AcceptanceMask = uint64_t;

/// The automaton that searchRun() composes with a system. It maps the system's actions to letters and its states to
/// valuations, and gives its own moves for them. The search caches each answer, and calls it only while no other thread
/// runs. A nullopt answer ends the search with Budget::Limit::States.
class RunAutomaton {
public:
  struct StepKind {
    uint32_t letter = 0;              ///< The automaton's input letter for steps with this action.
    AcceptanceMask enabledDuties = 0; ///< The fairness conditions that arise where this step is enabled. Any step from
                                      ///< there that does not fulfill them leaves them pending.
    AcceptanceMask fulfilledDuties = 0; ///< The fairness conditions that taking this step fulfills.
  };
  struct Move {
    uint32_t target;
    AcceptanceMask pendingDuties;
  };

  virtual ~RunAutomaton() = default;
  virtual std::optional<StepKind> kindOf(Action action) = 0;
  /// Returns a small number that identifies what the automaton sees of a state.
  virtual uint32_t valuationOf(const uint64_t *state) = 0;
  /// Returns the automaton's moves for a step into a state with this valuation. Its initial state is 0.
  virtual std::optional<std::vector<Move>> movesOf(uint32_t from, uint32_t letter, uint32_t valuation) = 0;
};

struct RunSearchOptions {
  bool allowsStuttering =
      false; ///< If set, a run may stutter forever, with letter 0, in a state where fairness requires no step.
  bool skipsSingleStart =
      false;         ///< If the all-zero start vector has only one successor, start the automaton there instead.
  unsigned jobs = 1; ///< The number of threads, which does not affect the result.
};

struct RunSearch {
  bool isFound = false;
  /// If a run was found, the subgraph with its states and the all-zero start vector.
  StateGraph runSubgraph;
  bool reachesError = false;
  bool exploredAllStates = false; ///< True if the automaton has let the search expand every state of the system.
  Budget::Limit limit = Budget::Limit::None;
  SearchStatistics statistics; ///< Counts pairs of a system state and an automaton state.
};

/// Looks for a fair and accepting run, that is, one on which no acceptance condition (duty) stays pending forever.
/// Stops at the first. The time is linear in the transitions of the visited product states. It stores the system
/// states, 4 bytes for each product state, and its stacks. While memory is plentiful, all threads also precompute
/// transitions, at 8 bytes each.
RunSearch searchRun(const NextState &source, RunAutomaton &judge, const RunSearchOptions &options,
                    const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SEARCH_RUNSEARCH_H
