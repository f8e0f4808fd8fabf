//===- tenon/Core/Search/RunSearch.h - On-the-fly search for accepting runs -===//
//
// A depth-first search of the product of a system and an automaton, both built on the fly. A *duty* is an acceptance
// condition: an until of a formula, or a thread that is able to move. Each step leaves some duties pending. A strongly
// connected set has a fair and accepting run if no duty is pending at all of its steps (Couvreur, "On-the-Fly
// Verification of Linear Temporal Logic", 1999).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_RUNSEARCH_H
#define TENON_CORE_SEARCH_RUNSEARCH_H

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Core/Search/StateGraph.h"

namespace tenon {

/// A set of up to 64 duties. The search tries those with higher bits first.
using Duties = uint64_t;

/// Interprets the steps and states of a system for the automaton, and gives the automaton's moves. The search caches
/// each answer, and asks only while no other thread runs. A nullopt answer ends the search with Budget::Limit::States.
class RunAutomaton {
public:
  struct StepKind {
    uint32_t letter = 0; ///< The automaton cannot tell steps with the same letter apart.
    Duties due = 0; ///< Where this step is enabled, these duties stay pending on every step that does not serve them.
    Duties served = 0; ///< The duties that this step serves.
  };
  struct Move {
    uint32_t target;
    Duties open;
  };

  virtual ~RunAutomaton() = default;
  virtual std::optional<StepKind> kindOf(Action action) = 0;
  /// Returns a small number that identifies what the automaton sees of a state.
  virtual uint32_t valuationOf(const uint64_t *state) = 0;
  /// Returns the automaton's moves for a step into a state with this valuation. Its initial state is 0.
  virtual std::optional<std::vector<Move>> movesOf(uint32_t from, uint32_t letter, uint32_t valuation) = 0;
};

struct RunSearchOptions {
  bool mayRest = false;          ///< If set, a run may stay forever where no duty is due, with steps of letter 0.
  bool skipsSingleStart = false; ///< If set, the automaton skips the step from the zero vector if there is only one.
  unsigned jobs = 1;             ///< The number of threads, which does not affect the result.
};

struct RunSearch {
  bool isFound = false;
  /// If a run was found, the subgraph of the zero vector and the run's states.
  StateGraph part;
  bool reachesError = false;
  bool exploredAllStates = false; ///< True if the automaton has let the search expand every state of the system.
  Budget::Limit limit = Budget::Limit::None;
  SearchStatistics statistics; ///< Counts pairs of a system state and an automaton state.
};

/// Looks for a run on which no duty stays pending forever, and stops at the first. The time is linear in the
/// transitions of the visited pairs. It stores the states, 4 bytes for each pair, and its stacks. While memory is
/// plentiful, all jobs also precompute transitions, at 8 bytes each.
RunSearch searchRun(const NextState &source, RunAutomaton &judge, const RunSearchOptions &options,
                    const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SEARCH_RUNSEARCH_H
