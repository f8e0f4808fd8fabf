//===- tenon/Check/Goals/LivenessSystem.h - A system prepared for liveness checks -===//

#ifndef TENON_CHECK_GOALS_LIVENESSSYSTEM_H
#define TENON_CHECK_GOALS_LIVENESSSYSTEM_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Check/Goals/Engine.h"
#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// A system lowered for a liveness check: a network of LTSs, or a single state graph, with the threads that take each
/// step.
struct LivenessSystem {
  explicit LivenessSystem(Network plain) : network(std::move(plain)) {}
  explicit LivenessSystem(std::shared_ptr<const SystemGraph> whole)
      : network(whole->network), threads(whole->threadRoles), graph(std::move(whole)) {}

  /// Identifies the threads of a network of processes, with separateThreads().
  void identifyThreads(const Model &model);
  bool isReduced() const { return graph && graph->isReduced; }
  bool isPartialGraph() const { return graph && graph->isPartial; }
  /// Returns the visible labels, except the one that marks steps cut off by a bound.
  Alphabet actions() const;
  /// Converts a lasso of `network` to a run in the terms of the source. The run has the same steps as the lasso until
  /// removeArtificialSteps() is called. If `stuck` names threads, the run also shows where they are blocked.
  Run runFromLasso(Lasso lasso, Run::Detail detail, const llvm::BitVector &stuck = {}) const;
  /// Removes from a result of runFromLasso() the steps that exist only in the graph, such as the choice of initial
  /// values.
  void removeArtificialSteps(Run &run) const;
  /// Sets the answer's method to `reduced` if the graph or the search was reduced, and otherwise adds `whyNotReduced`
  /// as a note. Also sets Answer::hitsBound if the graph is complete.
  void recordReductionInAnswer(Answer &answer) const;
  /// If a proof was certified only on a reduced graph, adds a note that the certificate trusts the reductions.
  void addNoteIfCertifiedOnReduced(Answer &answer) const;

  Network network;
  ThreadRoles threads;
  std::shared_ptr<const SystemGraph> graph;
  std::optional<SearchStatistics> onTheFlyStatistics; ///< The statistics of an on-the-fly search, if there was one.
  /// Set if an on-the-fly search found no violation: the limit that stopped the search, or None if it proved the
  /// formula.
  std::optional<Budget::Limit> onTheFlyLimit;
  /// True if the on-the-fly search used partial-order reduction, even if the graph does not.
  bool isSearchReduced = false;
  bool isErrorFree = false;  ///< True if the on-the-fly search saw all states, and no step to ERROR.
  std::string whyNotReduced; ///< Why the graph was built without reductions, although the question asked for them.

private:
  std::optional<Network> networkBeforeThreadSplit; ///< The network as it was before identifyThreads().
};

/// Returns the reason why a verdict is vacuous if no fair run of the system stays within its bound.
std::string boundExceededReason(llvm::StringRef system);

/// Returns the texts of the labels in label order, with `tau` first.
std::vector<std::string> sortedLabelTexts(const LabelTable &table, llvm::ArrayRef<LabelId> labels);

/// Wraps a network in a LivenessSystem, or passes on its lowering failure.
Lowered<LivenessSystem> livenessSystemOf(Lowered<Network> network);

/// Whether a liveness question about actions should be answered on the components' LTSs instead of one state graph.
/// True for FSP processes, for a method that needs those LTSs, and if the LTSs are small.
bool usesComponentLts(const Question &question, Lowering &lowering, const CheckOptions &options);

/// Builds the state graph of a question's system with exactly the given settings.
Lowered<LivenessSystem> graphWithOptions(const Question &question, const GraphOptions &view, Lowering &lowering);

/// The number of states of a graph whose certification takes a few seconds. Larger graphs may be reduced despite
/// --certify.
constexpr uint64_t MaxCertifiedGraphStates = uint64_t(1) << 22;

/// Builds the state graph of a system with finite data. The graph is unreduced if the system is small, if it can be
/// certified unreduced, or if the chosen method has no reductions. A reduced graph that has ERROR is also rebuilt
/// unreduced. Each callback may be empty:
/// - `isViolated`: with the default method, building stops early once this accepts the partial graph.
/// - `acceptsSubgraph`: if this rejects the reduced graph, the unreduced graph is built.
/// - `isSettled`: called before a large graph is reduced. If it returns true, the question is decided and no graph is
/// built.
Lowered<LivenessSystem> buildLivenessGraph(const Question &question, GraphOptions view, Lowering &lowering,
                                           const CheckOptions &options,
                                           llvm::function_ref<bool(const LivenessSystem &)> isViolated = {},
                                           llvm::function_ref<bool(const LivenessSystem &)> acceptsSubgraph = {},
                                           llvm::function_ref<bool()> isSettled = {});

/// Whether a formula is violated exactly by its bad prefixes, in a system with these labels. For example, `<>z` has a
/// bad prefix if the system lacks `z`, but without fairness only an infinite run violates it.
bool isDecidedByPrefix(const Model &model, const TemporalFormula &formula, const Alphabet &occurring, Choice fair);

/// Returns the engine that should search this system, or null for the schedule.
const Engine *methodFor(const LivenessSystem &system, const Question &question, const EngineTable &engines);

/// Whether the question names a method that uses the reduction passes.
bool asksForReduction(const Question &question);

} // namespace tenon

#endif // TENON_CHECK_GOALS_LIVENESSSYSTEM_H
