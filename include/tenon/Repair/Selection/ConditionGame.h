//===- tenon/Repair/Selection/ConditionGame.h - Conditions that win a game -===//
//
// A condition is made a free choice, and a strategy for the safety game that results is a repair (Jobstmann, Griesmayer
// and Bloem, "Program Repair as a Game", 2005). The strategy sees only the values of some terms and has no memory,
// which makes the game NP-complete. So it is solved by counterexamples. Each lost play shows some valuations that must
// not all be decided as they were. The next strategy is the shortest condition that agrees with none of these plays.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_CONDITIONGAME_H
#define TENON_REPAIR_SELECTION_CONDITIONGAME_H

#include "tenon/Repair/Selection/Versions.h"

namespace tenon {

struct ComputedConditions {
  /// The conditions that no other beats, those that leave most of the behavior as it is first. One beats another if it
  /// is shorter or keeps more moves of the system, and is worse in neither way.
  std::vector<ModelEdit> edits;
  /// Those that are beaten, in the same order. They are worth a proof only if none of `edits` is a repair.
  std::vector<ModelEdit> beaten;
  /// The first aim is a safety game, and it was solved for each written condition and each new guard, with all states.
  bool isComplete = false;
  uint64_t work = 0; ///< As StateSpace::work.
};

/// Computes conditions of up to three comparisons that keep the system of the first aim, which is violated, from its
/// failures. `aims` goes on with the other questions that should hold. The edits are proposals and need a proof,
/// because a condition may change an alphabet, and other systems are not looked at. If no site can avoid all failures,
/// each avoids those of one kind, so that several edits together may mend the system.
///
/// It understands deadlock, ERROR, properties, invariants and safety formulas over actions. For other aims, and for
/// unbounded inputs, it proposes nothing. It stops soon after `maxWork`, or at the end of the budget.
ComputedConditions computeConditions(LoadedModel &base, Mentions &mentions, const EditWords &words,
                                     llvm::ArrayRef<RepairQuestion> aims, const RepairSettings &settings,
                                     const Budget &budget, uint64_t maxWork);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_CONDITIONGAME_H
