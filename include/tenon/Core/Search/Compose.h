//===- tenon/Core/Search/Compose.h - Parallel composition -----------------===//
//
// Checks explore the product of a network on the fly; compose() builds its LTS.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_COMPOSE_H
#define TENON_CORE_SEARCH_COMPOSE_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Support/Budget.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// How much a search did.
struct SearchStatistics {
  uint64_t states = 0;
  uint64_t transitions = 0;
  uint64_t depth = 0;
  size_t storageBytes = 0; ///< Tables and state vectors at the end.
  double tableLoad = 0;    ///< Share of the table's slots that are taken at the end.
  /// The counts in decimal if they are greater than INT64_MAX, which the two above then are. Otherwise these are empty.
  std::string manyStates = {}, manyTransitions = {};
};

/// One step of a trace.
struct Step {
  LabelId label = LabelTable::Tau;            ///< After hiding: tau if hidden.
  LabelId visibleLabel = LabelTable::Tau;     ///< The rule, as the components call it.
  llvm::SmallVector<uint32_t, 2> movers;      ///< Components that took part, by index.
  llvm::SmallVector<StateId, 2> targets = {}; ///< Mover i goes to state i of these, which may be ErrorState.
};

/// A finite run from the initial state.
struct Trace {
  std::vector<Step> steps;
  size_t size() const { return steps.size(); }
};

/// What a breadth-first search for violations found.
struct SafetySearch {
  struct Finding {
    Trace trace;
    /// For ERROR: the first component in ERROR; the number of components if it is the observer.
    std::optional<uint32_t> culprit;
  };
  std::optional<Finding> error;    ///< The shortest, then least trace into ERROR.
  std::optional<Finding> deadlock; ///< The shortest, then least trace to a deadlock.
  /// This is None if the search covered every state or found all that it was asked for.
  Budget::Limit limit = Budget::Limit::None;
  SearchStatistics statistics;
};

struct SafetyOptions {
  bool wantError = true;
  bool wantDeadlock = true;
  /// Stop at the shortest finding; ERROR wins over a deadlock at equal length.
  bool stopAtFirst = false;
  /// The search gives up with Budget::Limit::States after the first level at which it has more states than this in
  /// total. 0 means no limit. A method that stores something other than product states counts what it stores.
  uint64_t maxStates = 0;
  /// Number of threads. The findings and the counts do not depend on it.
  unsigned jobs = 1;
  /// Whether state vectors are compressed. Otherwise they are stored whole.
  bool compress = true;
};

/// Breadth-first search of the reachable product, which keeps a few bits of each state and is still exact.
/// Reports the shortest and among these the least trace (in compareLabels order, hidden labels by their names before
/// hiding). Ends when everything wanted has been found; ERROR is not waited for if no component has a transition to it.
///
/// If the search ends with a finding, the statistics count only the completed levels.
///
/// The search takes O(transitions) time. It keeps no links to parents, so finding the traces may take as long again.
/// With millions of states, each takes about 4 to 7 bytes; docs/engines.md says when a state costs more.
SafetySearch searchSafety(const Network &network, const SafetyOptions &options, const Budget &budget);

/// Builds the reachable product as an LTS, applying priority and then hiding. All states in which the composition has
/// ended (docs/semantics.md, Idle states) are merged into one END. States are numbered breadth first in action order.
/// Fails with the budget's message when the budget runs out.
llvm::Expected<Lts> compose(const Network &network, const Budget &budget, SearchStatistics *statistics = nullptr,
                            unsigned jobs = 1);

enum class ReplayOutcome { Running, Deadlock, Terminated, Error };

/// Runs a trace through the network, step by step, with a plain interpreter that shares no code with the search.
/// The answer: the outcome it ends in, or nullopt if some step is impossible. A step goes to its targets, so the time
/// is linear in the trace. If it has none, all choices with its label and movers are followed, and the answer is the
/// worst outcome: ERROR, then deadlock, then termination.
std::optional<ReplayOutcome> replay(const Network &network, const Trace &trace);

/// Whether some way to run the trace ends in this outcome.
bool canReplayTo(const Network &network, const Trace &trace, ReplayOutcome outcome);

} // namespace tenon

#endif // TENON_CORE_SEARCH_COMPOSE_H
