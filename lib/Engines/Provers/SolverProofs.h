//===- SolverProofs.h - The engines for data that use the solver ----------===//

#ifndef TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H
#define TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H

#include "BlockGraph.h"
#include "EngineAnswer.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns the budget for certifying a proof. An engine that has no competitors uses the lowering's budget, so that no
/// other engine gets a turn meanwhile.
inline const Budget &certificationBudget(const Task &task, const Budget &own) {
  return task.lowering && !task.runsBesideOthers() ? task.lowering->theBudget() : own;
}

/// Builds the graph of control states of a task's programs, and runs engines on it, each by runInWorker().
class SolverProofs {
public:
  /// Starts from the facts that were handed over with the task. The arguments must outlive this object.
  SolverProofs(const Task &task, const ProgramCheckOptions &options, const Budget &budget);

  /// Returns the reason why the solver cannot accept the system, if any. No engine may be called in that case.
  const std::optional<ExpansionFailure> &obstacle() const { return failure; }
  /// Returns true if the graph is complete, which all engines but searchSets() need.
  bool isGraphComplete() const { return graph && graph->isComplete(); }
  size_t placeCount() const { return graph->size(); }

  ProgramAnswer searchSets();
  /// Runs the interval analysis. If that gives no proof, askSpacer() and searchBackwards() use its facts.
  ProgramAnswer analyzeIntervals();
  /// askSpacer() and searchBackwards() may detect a violation, but leave it to the forward searches to find the
  /// canonical counterexample.
  ProgramAnswer askSpacer(bool quantifiers);
  ProgramAnswer searchBackwards();
  /// Runs the method of GuessedProof.h, which also uses the facts of the interval analysis.
  ProgramAnswer guessAndCheck();
  /// Exports the facts for Scheduling::handover, to an engine with another term context.
  std::any handover() const;

private:
  EngineAnswer runSeparately(llvm::function_ref<EngineAnswer(const Budget &, bool isInWorker)> work);
  ProgramAnswer answerOf(ProgramEngine engine, const EngineAnswer &found) const;
  ProgramInvariant invariantOf(const EngineAnswer &found) const;
  void addRun(ProgramAnswer &answer, llvm::ArrayRef<uint32_t> trace) const;
  void takeFacts(const NodeLemmas &lemmas);
  bool factsExclude(uint32_t node, const Budget &limits);
  size_t maxSets() const { return options.maxSets == 0 ? SIZE_MAX : options.maxSets; }

  const Task &task;
  const ProgramSystem &system;
  const ProgramCheckOptions &options;
  const Budget &budget;
  std::optional<ExpansionFailure> failure;
  /// The expanded system that the graph is built from, if the solver cannot accept the original.
  std::optional<ProgramSystem> expandedSystem;
  std::optional<StepGraph> graph;
  SmtContext smt;
  NodeFacts facts;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H
