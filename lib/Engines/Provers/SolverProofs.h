//===- SolverProofs.h - The engines for data that use the solver ----------===//

#ifndef TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H
#define TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H

#include "BlockGraph.h"
#include "EngineAnswer.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// While the engine that has begun confirms its proof, the others get no turns.
inline const Budget &budgetOfCertificate(const Task &task, const Budget &own) {
  return task.lowering && !task.hasRivals ? task.lowering->theBudget() : own;
}

/// Builds the graph of places of a task's programs, and runs engines on it, each by runApart().
class SolverProofs {
public:
  /// Begins with the facts that the task was handed. The arguments must outlive it.
  SolverProofs(const Task &task, const ProgramCheckOptions &options, const Budget &budget);

  /// Why the solver cannot take the system. No engine may then be called.
  const std::optional<ExpansionFailure> &obstacle() const { return failure; }
  /// All engines but the search need the whole graph.
  bool hasAllPlaces() const { return graph && graph->isComplete(); }
  size_t placeCount() const { return graph->size(); }

  ProgramAnswer searchSets();
  /// Without a proof, it leaves its facts to the next two.
  ProgramAnswer analyzeIntervals();
  /// These may learn that a violation exists, but leave its run to the searches, which find the canonical one.
  ProgramAnswer askSpacer(bool quantifiers);
  ProgramAnswer searchBackwards();
  /// This one builds on those facts, too. See GuessedProof.h.
  ProgramAnswer guessAndCheck();
  /// The facts, for Task::handover of an engine with another context of terms.
  std::any handover() const;

private:
  EngineAnswer apart(llvm::function_ref<EngineAnswer(const Budget &, bool isInWorker)> work);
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
  std::optional<ProgramSystem> copies; ///< The graph is that of these, if the solver cannot take the system as it is.
  std::optional<StepGraph> graph;
  SmtContext smt;
  NodeFacts facts;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H
