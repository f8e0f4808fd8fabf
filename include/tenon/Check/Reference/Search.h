//===- tenon/Check/Reference/Search.h - Exploring and replaying in the source -===//

#ifndef TENON_CHECK_REFERENCE_SEARCH_H
#define TENON_CHECK_REFERENCE_SEARCH_H

#include "tenon/Check/Reference/System.h"
#include "tenon/Support/Budget.h"

namespace tenon::reference {

enum class ExploreResult {
  All,     ///< Every reachable state was visited.
  Stopped, ///< The visitor has asked for no more.
  Some,    ///< There are more states than allowed, or a value has too many possibilities, or the budget has ended.
};

/// Visits the states of a new system breadth first, in the order of their numbers, until `visit` returns false. It
/// also visits those that only choose a value. It gives up when it has found more than `maxStates`.
ExploreResult explore(System &system, size_t maxStates, const Budget &budget,
                      llvm::function_ref<bool(State, const Expansion &)> visit);

/// The observable part of one step of a run.
struct SeenStep {
  llvm::SmallVector<uint32_t, 2> leaves; ///< As in Step.
  std::string label;                     ///< The text of Step::label, or empty for a hidden step.
  std::vector<Rational> inputs;          ///< What the environment sends.
  bool fails = false; ///< True if the step goes to ERROR. Its leaves and label are then not compared.
  /// Whether a variable has this value afterwards.
  std::function<bool(const Slot &, const Rational &)> hasValue;
};

struct Replay {
  enum class Outcome { Followed, Refused, GivenUp };
  Outcome outcome = Outcome::Followed;
  size_t steps = 0;             ///< The number of steps that could be followed.
  std::vector<Expansion> ends;  ///< The states that the run can end in. There are none if it ends in ERROR.
  bool breaksWatcher = false;   ///< As in Step, for a run that ends in ERROR.
  bool breaksInvariant = false; ///< As in Step, for the last one.
};

/// Replays the steps that `next` yields, until it returns nullopt. The property's monitor moves as it can. A run may
/// not determine the local variables, so this tracks all matching states, and gives up if there are too many. The time
/// is linear in the length of the run. If all steps were followed, `onStep` gets the steps of one matching run, in
/// reverse order.
Replay replay(System &system, llvm::function_ref<std::optional<SeenStep>()> next, const Budget &budget,
              llvm::function_ref<void(const Step &)> onStep = {});

/// Whether a new system refines another by the mapping of a goal. There is no answer if either has more than
/// `maxStates`, if a value has too many possibilities, or if the budget ends.
std::optional<bool> refinesByMapping(System &system, System &specification, const ast::GoalDefinition &goal,
                                     size_t maxStates, const Budget &budget);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SEARCH_H
