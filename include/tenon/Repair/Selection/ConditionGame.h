//===- tenon/Repair/Selection/ConditionGame.h - Conditions that win a game -===//
//
// A condition is replaced by a nondeterministic choice, and a strategy for the resulting safety game is a repair
// (Jobstmann, Griesmayer and Bloem, "Program Repair as a Game", 2005). The strategy is memoryless and observes only the
// values of some terms, which makes the game NP-complete. So the solver is counterexample-guided. Each lost play yields
// valuations of which at least one must be decided differently. The next strategy is the shortest condition that
// excludes all lost plays so far.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_CONDITIONGAME_H
#define TENON_REPAIR_SELECTION_CONDITIONGAME_H

#include "tenon/Repair/Selection/Versions.h"

namespace tenon {

struct ComputedConditions {
  /// The Pareto-optimal conditions, those that preserve most behavior first. One condition dominates another if it is
  /// shorter or keeps more moves of the system, and is worse in neither respect.
  std::vector<ModelEdit> edits;
  /// The dominated conditions, in the same order. They are worth proving only if none of `edits` is a repair.
  std::vector<ModelEdit> dominated;
  /// True if the first aim is a safety game that was solved on all states, for each written condition and each new
  /// guard.
  bool isComplete = false;
  uint64_t work = 0; ///< The work done, in the units of StateSpace::work.
};

/// Computes conditions of up to three comparisons that prevent the failures of `aims[0]`, which is violated. The other
/// `aims` are questions that should hold too. The edits still need a proof, because a condition may change an alphabet,
/// and other systems are not examined. If no site can prevent all failures, each prevents those of one kind, so that
/// several edits together may repair the system.
///
/// Supports deadlock, ERROR, properties, invariants and safety formulas over actions. Proposes nothing for other aims,
/// or with unbounded inputs. Stops soon after `maxWork`, or when the budget is exhausted.
ComputedConditions computeConditions(LoadedModel &base, DefinitionGraph &mentions, const EditContext &words,
                                     llvm::ArrayRef<RepairQuestion> aims, const RepairSettings &settings,
                                     const Budget &budget, uint64_t maxWork);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_CONDITIONGAME_H
