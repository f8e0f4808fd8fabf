//===- tenon/Check/Goals/LiveSystem.h - A system as liveness sees it ------===//

#ifndef TENON_CHECK_GOALS_LIVESYSTEM_H
#define TENON_CHECK_GOALS_LIVESYSTEM_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Check/Goals/Engine.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Lower/SystemGraph.h"

namespace tenon {

/// The network on which a question about liveness is answered.
struct LiveSystem {
  explicit LiveSystem(Network plain) : network(std::move(plain)) {}
  explicit LiveSystem(std::shared_ptr<const SystemGraph> whole)
      : network(whole->network), threads(whole->threads), graph(std::move(whole)) {}

  /// Gives a network of processes its threads.
  void separate(const Model &model);
  bool isReduced() const { return graph && graph->isReduced; }
  bool isPart() const { return graph && graph->isPart; }
  /// The visible labels, without the one of the steps that a bound cuts.
  Alphabet actions() const;
  /// The run along a lasso of `network`, in the terms of the source. It has as many steps, until tidy() is called.
  /// If `stuck` has threads, it says where these are.
  Run runAlong(Lasso lasso, Run::Detail detail, const llvm::BitVector &stuck = {}) const;
  /// Takes from such a run what only the graph has.
  void tidy(Run &run) const;
  /// Names the reduced method in an answer if the graph or the search is reduced, or adds the `refusal` as a note.
  void creditReduction(Answer &answer) const;
  /// Adds a note to a proof that was certified on a reduced graph alone.
  void qualifyCertificate(Answer &answer) const;

  Network network;
  ThreadRoles threads;
  std::shared_ptr<const SystemGraph> graph;
  std::optional<SearchStatistics> searched; ///< The counts of a search on the fly.
  /// If that search has found no violation, this is the limit that it has reached, or None for a proof.
  std::optional<Budget::Limit> endOfSearch;
  bool isSearchReduced = false; ///< That search has left out orders, even if the graph has them.
  bool isErrorFree = false;     ///< That search has seen all states, and no step to ERROR.
  std::string refusal;          ///< Why the graph was built without the passes, if the question has asked for them.

private:
  std::optional<Network> written; ///< This is the network before separate().
};

/// Why a verdict on the fair runs of a system is vacuous, if none of them stays within its bound.
std::string passesBound(llvm::StringRef system);

/// The texts of labels in their order, with `tau` first.
std::vector<std::string> sortedTexts(const LabelTable &table, llvm::ArrayRef<LabelId> labels);

/// The system of a network, if there is one.
Lowered<LiveSystem> liveSystemOf(Lowered<Network> network);

/// Whether a question about labels alone is to be answered on the transition systems of the components. That is so for
/// processes, for a method that needs them, and where they are small.
bool takesParts(const Question &question, Lowering &lowering, const CheckOptions &options);

/// The graph of the system of a question, just as the view says.
Lowered<LiveSystem> graphWithView(const Question &question, const GraphView &view, Lowering &lowering);

/// A graph with so many states takes the independent check some seconds.
constexpr uint64_t MaxCertifiedGraph = uint64_t(1) << 22;

/// The graph of a system with finite data. A small system keeps all its states, and so does one that can be certified
/// with them or whose question names a method without the passes. Otherwise the passes are used, unless the graph then
/// has ERROR or is not `enough`. For the default method, a large graph ends early with a part that `isViolated`.
/// Before it uses the passes, it asks whether the question `isSettled` in another way, and then gives no graph.
Lowered<LiveSystem> graphFor(const Question &question, GraphView view, Lowering &lowering, const CheckOptions &options,
                             llvm::function_ref<bool(const LiveSystem &)> isViolated = {},
                             llvm::function_ref<bool(const LiveSystem &)> isEnough = {},
                             llvm::function_ref<bool()> isSettled = {});

/// Whether the bad prefixes of a formula decide it for a system with these labels. `<>z` has one if the system lacks
/// `z`, but without fairness that is no violation unless the run goes on for ever.
bool isDecidedByPrefix(const Model &model, const TemporalFormula &formula, const Alphabet &occurring, Choice fair);

/// The engine that is to search this system. It is null for the schedule.
const Engine *methodFor(const LiveSystem &system, const Question &question, const EngineTable &engines);

/// Whether the question names a method that uses the passes.
bool asksForReduction(const Question &question);

} // namespace tenon

#endif // TENON_CHECK_GOALS_LIVESYSTEM_H
