//===- SolverProofs.h - The engines for data that use the solver ----------===//

#ifndef TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H
#define TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H

#include "BlockGraph.h"
#include "EngineAnswer.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns the budget for certifying a proof. An engine that runs alone uses the budget of the task's Lowering instead
/// of its own, so that the scheduler does not start other engines meanwhile.
inline const Budget &certificationBudget(const Task &task, const Budget &own) {
  return task.lowering && !task.isSecondaryEngine() ? task.lowering->theBudget() : own;
}

/// Builds the graph of control states of a task's programs, and runs engines on it, each by runInWorker().
class SolverProofs {
public:
  /// Starts from the invariants that an earlier engine has passed on with the task, if any. The arguments must outlive
  /// this object.
  SolverProofs(const Task &task, const ProgramCheckOptions &options, const Budget &budget);

  /// Returns the reason why the solver cannot accept the system, if any. No engine may be called in that case.
  const std::optional<ExpansionFailure> &expansionFailure() const { return failedExpansion; }
  /// Returns true if all control states have been expanded, which all engines but searchForwards() need.
  bool isGraphComplete() const { return graph && graph->isComplete(); }
  size_t controlStateCount() const { return graph->size(); }

  ProgramAnswer searchForwards();
  /// Runs the interval analysis. If that gives no proof, askSpacer() and searchBackwards() use the invariants that it
  /// has found.
  ProgramAnswer analyzeIntervals();
  /// askSpacer() and searchBackwards() may detect a violation, but leave it to the forward searches to find the
  /// canonical counterexample.
  ProgramAnswer askSpacer(bool quantifiers);
  ProgramAnswer searchBackwards();
  /// Guesses and checks invariants (GuessedProof.h), starting from those of the interval analysis.
  ProgramAnswer guessAndCheck();
  /// Serializes the invariants found so far, so that the scheduler can pass them to an engine with another TermContext.
  std::any serializeInvariants() const;

private:
  EngineAnswer runEngineInWorker(llvm::function_ref<EngineAnswer(const Budget &, bool isInWorker)> work);
  ProgramAnswer answerOf(ProgramEngine engine, const EngineAnswer &found) const;
  ProgramInvariant invariantOf(const EngineAnswer &found) const;
  void addCounterexample(ProgramAnswer &answer, llvm::ArrayRef<uint32_t> trace) const;
  void setKnownInvariants(const NodeLemmas &lemmas);
  bool invariantsExcludeViolation(uint32_t node, const Budget &limits);
  size_t stateSetLimit() const { return options.maxStateSets == 0 ? SIZE_MAX : options.maxStateSets; }

  const Task &task;
  const ProgramSystem &system;
  const ProgramCheckOptions &options;
  const Budget &budget;
  std::optional<ExpansionFailure> failedExpansion;
  /// If the solver cannot accept the original system, a copy with its loops, quantifiers and wide arithmetic expanded.
  /// The graph is then built from this copy.
  std::optional<ProgramSystem> expandedSystem;
  std::optional<StepGraph> graph;
  SmtContext smt;
  NodeFacts knownInvariants;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_SOLVERPROOFS_H
