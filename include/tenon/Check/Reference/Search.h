//===- tenon/Check/Reference/Search.h - Exploring and replaying in the source -===//

#ifndef TENON_CHECK_REFERENCE_SEARCH_H
#define TENON_CHECK_REFERENCE_SEARCH_H

#include "tenon/Check/Reference/System.h"
#include "tenon/Support/Budget.h"

namespace tenon::reference {

enum class ExploreResult {
  Complete,   ///< Every reachable state was visited.
  Stopped,    ///< The visitor has returned false.
  Incomplete, ///< The search hit the state limit or the budget, or could not try all values of some variable.
};

/// Visits the states of a freshly created system breadth first, in the order of their numbers, until `visit` returns
/// false. That includes the states whose successors only choose an initial value. Gives up beyond `maxStates` states.
ExploreResult explore(System &system, size_t maxStates, const Budget &budget,
                      llvm::function_ref<bool(State, const Expansion &)> visit);

/// The observable part of one step of a run.
struct StepToReplay {
  llvm::SmallVector<uint32_t, 2> leaves; ///< The participating instances, in ascending order (Step::leaves).
  std::string label;                     ///< The text of Step::label, or empty for a hidden step.
  std::vector<Rational> inputs;          ///< The scalars that the environment sends in this step.
  bool fails = false; ///< True if the step goes to ERROR. Its leaves and label are then not compared.
  /// Whether the given scalar of a variable has the given value after the step.
  std::function<bool(const ScalarSlot &, const Rational &)> hasValue;
};

struct Replay {
  enum class Outcome { Reproduced, Mismatch, GivenUp };
  Outcome outcome = Outcome::Reproduced;
  size_t replayedStepCount = 0;       ///< The number of steps that could be followed.
  std::vector<Expansion> finalStates; ///< The states that the run can end in. There are none if it ends in ERROR.
  /// True if the run ends in ERROR, and its last step also makes the property's monitor fail.
  bool violatesMonitor = false;
  bool violatesInvariant = false; ///< True if the last step violates the invariant (Step::violatesInvariant).
};

/// Checks that the system can take the steps that `next` yields, until `next` returns nullopt. The property's monitor
/// is unconstrained. Several states may match, since a run need not fix the local variables, and the replay gives up if
/// they are too many. The time is linear in the length of the run. After a successful replay, `onStep` gets the steps
/// of one matching run, in reverse order.
Replay replay(System &system, llvm::function_ref<std::optional<StepToReplay>()> next, const Budget &budget,
              llvm::function_ref<void(const Step &)> onStep = {});

/// Whether a freshly created system refines another under the mapping of a goal. Returns nullopt if either has more
/// than `maxStates`, if a value has too many possibilities, or if the budget ends.
std::optional<bool> refinesByMapping(System &system, System &specification, const ast::GoalDefinition &goal,
                                     size_t maxStates, const Budget &budget);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SEARCH_H
