//===- tenon/Core/Control/Synthesis.h - Controller synthesis --------------===//

#ifndef TENON_CORE_CONTROL_SYNTHESIS_H
#define TENON_CORE_CONTROL_SYNTHESIS_H

#include "tenon/Core/Search/Compose.h"

namespace tenon {

/// A proposition that some actions make true, and others false.
struct PlantFluent {
  std::vector<LabelId> initiatingActions, terminatingActions;
  bool initially = false;
  bool endsAtAnyOtherAction = false; ///< True if every action that does not initiate the fluent ends it. Its labels
                                     ///< then add no actions to the game.
};

/// A condition on a state. `holds` gets the value of each fluent of the problem, by index.
struct StateCondition {
  std::string name;
  std::function<bool(llvm::function_ref<bool(uint32_t fluent)>)> holds;
};

/// A plant and its goals. A controller disables controllable actions so that the plant never reaches ERROR, never
/// deadlocks, and meets its goals. Where the plant has silent steps or is nondeterministic, the controller knows only
/// the trace.
struct ControlProblem {
  Network plant;                 ///< The system to control. It must have no priority, hiding or observer.
  std::vector<Component> safety; ///< Safety properties, which are composed with the plant. They count as goals.
  std::vector<PlantFluent> fluents;
  llvm::DenseSet<LabelId> controllable;

  /// The liveness goals. Every run must satisfy `buchiCondition` infinitely often. A run that satisfies each assumption
  /// infinitely often must do the same for each goal in `liveness`. Where an uncontrollable action is possible, it may
  /// come before any controllable one.
  std::vector<StateCondition> assumptions, liveness;
  std::optional<StateCondition> buchiCondition;

  /// If set, replaces the liveness goals: a state that satisfies this condition must always stay reachable. Under
  /// partial information the game checks this only on the sets of states that the controller cannot distinguish. That
  /// is necessary but not sufficient, so the closed loop has to be checked.
  std::optional<StateCondition> marking;
  bool mayStopInMarkedState = false; ///< True if the plant may stop in a marked state.
  /// Uncontrollable actions that may never occur. So the controller must not wait for them if it has a move of its own.
  llvm::DenseSet<LabelId> disturbances;

  /// True to allow only one controllable action at a time, even if a most permissive controller exists.
  bool wantsSingleAction = false;
};

/// Builds the network on which the game is played. It has the plant's components, then those of `safety`, then one for
/// each fluent, which blocks nothing. An action that only a fluent has can happen at any time.
Network gameNetwork(const ControlProblem &problem);

/// A winning strategy of the environment, as a graph that starts at position 0. No run that stays in it meets the
/// goals.
struct CounterStrategy {
  enum class Turn {
    Environment, ///< The environment takes the one listed move. A tau move means an infinite run of silent steps.
    Controller,  ///< The controller must allow one of the moves. If there is none, this is a deadlock.
    Blocked,     ///< No marked state is reachable except through positions of a lower rank. All moves are listed.
    Error,
  };
  struct Move {
    LabelId label;
    uint32_t target;
  };
  struct Position {
    Turn turn = Turn::Error;
    std::vector<Move> moves;
    uint64_t rank = 0; ///< With a marking, decreases with each move, but may stay equal at a blocked position.
    std::vector<StateId> plantState; ///< The state of each plant component. Empty if unknown, or for ERROR.
  };
  std::vector<Position> positions;
};

struct Synthesis {
  /// The controller, if one exists. It is deterministic, has all actions of gameNetwork(), and is minimal up to
  /// tuning::MaxStatesToMinimizeController states. If the closed loop has more than tuning::MaxReadableControllerStates
  /// states, the controller may offer actions that the plant refuses.
  std::optional<Lts> controller;
  /// For each controller state, a matching state of each plant component, or nothing if that is not known. Filled only
  /// for controllers of up to tuning::MaxNamedControllerStates states.
  std::vector<std::vector<StateId>> plantStates;
  bool isMostPermissive = false;
  /// The indices of the goals in `liveness` that become unreachable after some run. From there the controller wins only
  /// because an assumption fails.
  std::vector<size_t> abandonedGoals;
  std::vector<size_t> neverTrueGoals; ///< The goals that hold in no state, if the whole game was explored.

  std::optional<CounterStrategy> counterStrategy; ///< Shows how the environment wins if there is no controller.
  Budget::Limit exceededLimit =
      Budget::Limit::None;     ///< The limit that was hit, if there is neither a controller nor a counterstrategy.
  SearchStatistics statistics; ///< Counts only the part of the game that was explored.
};

/// Decides whether there is a controller. The game is explored in growing portions, the first of `firstStates` states.
/// After each portion it is solved twice, with the unexplored states counted as lost and as won. Once both answers
/// agree, the rest need not be explored.
///
/// Safety takes time linear in the game. Marking (Ramadge and Wonham's supremal nonblocking supervisor) and GR(1)
/// (Zielonka's recursion on attractors) take that time for each fixpoint iteration, of which there are usually few.
/// Partial information is exponential in the worst case.
Synthesis synthesize(const ControlProblem &problem, const Budget &budget, uint64_t firstStates = 1 << 16);

/// Checks that a controller cannot make an assumption fail for ever from any reachable state. Returns nullopt if the
/// budget ends.
std::optional<bool> hasCompatibleAssumptions(ControlProblem problem, const Budget &budget);

/// Builds an LTS of the controller's knowledge, whose states are sets of plant states. A set offers a controllable
/// action only if all its members without a silent step do. This is exponential in the worst case, and returns nullopt
/// if the budget ends.
std::optional<Lts> determinizedForControl(const Lts &plant, const llvm::DenseSet<LabelId> &controllable,
                                          const Budget &budget);

/// The changes that would make a control problem solvable. The list is empty if no change of the requested kind helps,
/// or if it takes too long to find out.
struct Remedy {
  std::vector<std::string> names; ///< The goals or actions to change. None of them can be left out.
  bool isSmallest = false;        ///< True if no shorter list works either.
};
/// goalsToDrop() and actionsToControl() find a Remedy by solving variants of the problem. Each function explores at
/// most about half a million states in total. `states` is the number of states that the original game took.
Remedy goalsToDrop(const ControlProblem &problem, uint64_t states, const Budget &budget);
Remedy actionsToControl(const ControlProblem &problem, uint64_t states, const Budget &budget);

/// Returns true if the play proves that there is no controller, or nullopt if the budget runs out. The check replays it
/// with Search/Interpreter.h, and shares no code with the solver.
std::optional<bool> certifyCounterStrategy(const ControlProblem &problem, const CounterStrategy &play,
                                           const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_CONTROL_SYNTHESIS_H
