//===- tenon/Core/Search/RunSearch.h - Accepted runs, on the fly ----------===//
//
// The search goes depth first through the product of a source of states with an automaton, and builds both as it goes.
// A duty is an until of a formula, or a thread that is able to move. Each step leaves some duties open, so a strongly
// connected set has a fair and accepted run if no duty is open at all of its steps (Couvreur, "On-the-Fly Verification
// of Linear Temporal Logic", 1999).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_RUNSEARCH_H
#define TENON_CORE_SEARCH_RUNSEARCH_H

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Core/Search/StateGraph.h"

namespace tenon {

/// A set of up to 64 duties. The search tries those with higher bits first.
using Duties = uint64_t;

/// Says what the steps and states of a source mean, and what the automaton does with them. The search remembers each
/// answer, and asks while no other thread runs. A missing answer ends it with Budget::Limit::States.
class RunJudge {
public:
  struct StepKind {
    uint32_t letter = 0; ///< The automaton cannot tell steps with the same letter apart.
    Duties due = 0;      ///< Where it is enabled, every step leaves these open,
    Duties served = 0;   ///< except those that it serves itself.
  };
  struct Move {
    uint32_t target;
    Duties open;
  };

  virtual ~RunJudge() = default;
  virtual std::optional<StepKind> kindOf(Action action) = 0;
  /// A small number for what the automaton sees of a state.
  virtual uint32_t valuationOf(const uint64_t *state) = 0;
  /// The moves of the automaton with a step into a state of this valuation. It begins in its state 0.
  virtual std::optional<std::vector<Move>> movesOf(uint32_t from, uint32_t letter, uint32_t valuation) = 0;
};

struct RunSearchOptions {
  bool mayRest = false;        ///< Where nothing is due, a run may stay for ever, with steps of letter 0.
  bool skipsOnlyStart = false; ///< The automaton does not read the step from the zero vector, if there is just one.
  unsigned jobs = 1;           ///< The result does not depend on them.
};

struct RunSearch {
  bool isFound = false;
  /// If a run was found, this part has the zero vector and its states.
  StateGraph part;
  bool reachesError = false;
  bool hasSeenAll = false; ///< The automaton has let it expand every state of the source.
  Budget::Limit limit = Budget::Limit::None;
  SearchStatistics statistics; ///< It counts pairs of a state of the source and one of the automaton.
};

/// Looks for a run on which no duty stays open for ever, and ends at the first. The time is linear in the transitions
/// of the pairs that it visits. It keeps the states, 4 bytes for each pair, and its stacks. While there is memory to
/// spare, all jobs also compute transitions ahead of it, at 8 bytes each.
RunSearch searchRun(const NextState &source, RunJudge &judge, const RunSearchOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SEARCH_RUNSEARCH_H
