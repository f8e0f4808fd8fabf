//===- tenon/Repair/Selection/ConditionGame.h - Conditions that win a game -===//
//
// A condition is replaced by a nondeterministic choice, and a strategy for the resulting safety game is a repair
// (Jobstmann, Griesmayer and Bloem, "Program Repair as a Game", 2005). The strategy is memoryless and observes only the
// values of some terms, which makes the game NP-complete. So the solver is counterexample-guided. Each failing run
// yields a set of valuations, and the condition must change its truth value on at least one of them. The next candidate
// is the shortest condition that rules out all failing runs found so far.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_CONDITIONGAME_H
#define TENON_REPAIR_SELECTION_CONDITIONGAME_H

#include "tenon/Repair/Selection/Versions.h"

namespace tenon {

struct ComputedConditions {
  /// The Pareto-optimal conditions, those that preserve most behavior first. One condition dominates another if it is
  /// shorter or keeps more moves of the system, and is worse in neither respect.
  std::vector<ModelEdit> paretoOptimalEdits;
  /// The conditions that are not Pareto-optimal, those that preserve most behavior first. They are worth proving only
  /// if none of `paretoOptimalEdits` is a repair.
  std::vector<ModelEdit> dominatedEdits;
  /// True if the violated goal is a safety game that was solved on all states, at each existing condition and each
  /// place for a new guard.
  bool isComplete = false;
  uint64_t work = 0; ///< The work done, in the units of StateSpace::work.
};

/// Computes conditions of up to three comparisons that prevent the violations of `questions[0]`. The other `questions`
/// should hold too. The edits still need a proof, because a condition may change an alphabet, and other systems are not
/// examined. If no single condition prevents all failures, each returned one prevents one kind of failure, so that
/// several edits together may repair the system.
///
/// Supports deadlock, ERROR, properties, invariants and safety formulas over actions. Proposes nothing for other goals,
/// or with unbounded inputs. Stops soon after `maxWork`, or when the budget is exhausted.
ComputedConditions computeConditions(LoadedModel &base, DefinitionGraph &mentions, const EditContext &words,
                                     llvm::ArrayRef<RepairQuestion> questions, const RepairSettings &settings,
                                     const Budget &budget, uint64_t maxWork);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_CONDITIONGAME_H
