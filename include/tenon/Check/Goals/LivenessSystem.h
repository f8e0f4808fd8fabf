//===- tenon/Check/Goals/LivenessSystem.h - A system prepared for liveness checks -===//

#ifndef TENON_CHECK_GOALS_LIVENESSSYSTEM_H
#define TENON_CHECK_GOALS_LIVENESSSYSTEM_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Check/Goals/Engine.h"
#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// The network on which a question about liveness is answered.
struct LivenessSystem {
  explicit LivenessSystem(Network plain) : network(std::move(plain)) {}
  explicit LivenessSystem(std::shared_ptr<const SystemGraph> whole)
      : network(whole->network), threads(whole->threads), graph(std::move(whole)) {}

  /// Identifies the threads of a network of processes, with separateThreads().
  void identifyThreads(const Model &model);
  bool isReduced() const { return graph && graph->isReduced; }
  bool isPart() const { return graph && graph->isPart; }
  /// Returns the visible labels, except the one that marks steps cut off by a bound.
  Alphabet actions() const;
  /// Describes a lasso of `network` as a run in source terms, with the same number of steps until
  /// removeArtificialSteps() is called. If `stuck` names threads, the run says where they are.
  Run runAlong(Lasso lasso, Run::Detail detail, const llvm::BitVector &stuck = {}) const;
  /// Removes from such a run the steps that exist only in the graph, such as the choice of initial values.
  void removeArtificialSteps(Run &run) const;
  /// Sets the answer's method to `reduced` if the graph or the search was reduced, or adds `refusal` as a note.
  void noteReduction(Answer &answer) const;
  /// Adds a note to a proof that was certified on a reduced graph alone.
  void qualifyCertificate(Answer &answer) const;

  Network network;
  ThreadRoles threads;
  std::shared_ptr<const SystemGraph> graph;
  std::optional<SearchStatistics> searched; ///< The statistics of an on-the-fly search, if there was one.
  /// If the on-the-fly search found no violation, the limit that it reached, or None for a proof.
  std::optional<Budget::Limit> onTheFlyLimit;
  /// True if the on-the-fly search used partial-order reduction, even if the graph does not.
  bool isSearchReduced = false;
  bool isErrorFree = false; ///< True if the on-the-fly search saw all states, and no step to ERROR.
  std::string refusal;      ///< Why the graph was built without reductions, although the question asked for them.

private:
  std::optional<Network> unseparatedNetwork; ///< The network as it was before identifyThreads().
};

/// Returns the reason why a verdict is vacuous if no fair run of the system stays within its bound.
std::string boundExceededReason(llvm::StringRef system);

/// Returns the texts of the labels in label order, with `tau` first.
std::vector<std::string> sortedTexts(const LabelTable &table, llvm::ArrayRef<LabelId> labels);

/// Wraps a network in a LivenessSystem, or passes on its lowering failure.
Lowered<LivenessSystem> livenessSystemOf(Lowered<Network> network);

/// Whether a question about labels alone should be answered on the LTSs of the components. True for processes, for a
/// method that needs those LTSs, and if they are small.
bool usesComponentLts(const Question &question, Lowering &lowering, const CheckOptions &options);

/// Builds the state graph of a question's system with exactly the given settings.
Lowered<LivenessSystem> graphWithOptions(const Question &question, const GraphOptions &view, Lowering &lowering);

/// The size of a graph whose certification takes a few seconds. Larger graphs may be reduced despite --certify.
constexpr uint64_t MaxCertifiedGraph = uint64_t(1) << 22;

/// Builds the state graph of a system with finite data. The graph is unreduced if the system is small, can be certified
/// unreduced, or is asked about with a method without reductions. Otherwise it is reduced, unless the reduced graph has
/// ERROR or fails `acceptsSubgraph`. With the default method, building a large graph stops early once a part satisfies
/// `isViolated`. Before reducing, this calls `isSettled`, and returns no graph if the question was decided in another
/// way.
Lowered<LivenessSystem> graphFor(const Question &question, GraphOptions view, Lowering &lowering,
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
