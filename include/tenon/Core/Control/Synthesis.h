//===- tenon/Core/Control/Synthesis.h - Controllers for plants ------------===//

#ifndef TENON_CORE_CONTROL_SYNTHESIS_H
#define TENON_CORE_CONTROL_SYNTHESIS_H

#include "tenon/Core/Search/Compose.h"

namespace tenon {

/// Something that actions make true and false.
struct PlantFluent {
  std::vector<LabelId> starting, ending;
  bool initially = false;
  bool isInstant = false; ///< Every other action ends it, and its labels do not become actions of the plant.
};

/// A condition on a state. It is given the value of each fluent of the problem by its index.
struct StateCondition {
  std::string name;
  std::function<bool(llvm::function_ref<bool(uint32_t fluent)>)> holds;
};

/// A controller forbids controllable actions so that the plant never reaches ERROR, never stands still, and reaches its
/// goals. Where the plant has silent steps or choices between equal labels, the controller knows only the trace.
struct ControlProblem {
  Network plant;                 ///< It must have no priority, hiding or observer.
  std::vector<Component> safety; ///< Composed with the plant. They count as goals.
  std::vector<PlantFluent> fluents;
  llvm::DenseSet<LabelId> controllable;

  /// Every run must satisfy `buchi` infinitely often. A run that satisfies each assumption infinitely often must do the
  /// same for each goal in `liveness`. Where an uncontrollable action is possible, it may come before any controllable
  /// one.
  std::vector<StateCondition> assumptions, liveness;
  std::optional<StateCondition> buchi;

  /// A marking replaces the goals above: a state that satisfies it must always stay reachable. Under partial
  /// information this is asked of what the controller knows, which is necessary but not enough; the closed loop has to
  /// be checked.
  std::optional<StateCondition> marking;
  bool mayEndMarked = false; ///< A marked state in which the plant has no move is fine.
  /// The controller cannot forbid these actions, and must not wait for them if it has a move of its own.
  llvm::DenseSet<LabelId> disturbances;

  /// Allow one controllable action at a time, also where there is a most permissive controller.
  bool wantsDirector = false;
};

/// Builds the network on which the game is played. It has the plant's components, then those of `safety`, then one for
/// each fluent, which blocks nothing. An action that only a fluent has can happen at any time.
Network gameNetwork(const ControlProblem &problem);

/// How the environment wins: a graph that begins at position 0. No run that stays in it for ever reaches the goals.
struct LosingPlay {
  enum class Turn {
    Environment, ///< It makes the one move; tau stands for silent steps without end.
    Controller,  ///< It has to allow one of the moves. If there is none, this is a deadlock.
    Blocked,     ///< These are all moves, and only positions of a lower rank lead on to a marked state.
    Error,
  };
  struct Move {
    LabelId label;
    uint32_t target;
  };
  struct Position {
    Turn turn = Turn::Error;
    std::vector<Move> moves;
    uint64_t rank = 0; ///< With a marking: it falls with each move, but may stay where the position is blocked.
    std::vector<StateId> plantState; ///< For each component of the plant; empty if it is not known, or ERROR.
  };
  std::vector<Position> positions;
};

struct Synthesis {
  /// The controller is deterministic, has all actions of gameNetwork(), and is minimal up to 200,000 states. If the
  /// closed loop has more than 10,000, it may offer actions that the plant refuses.
  std::optional<Lts> controller;
  /// For each controller state, this lists a matching state of each plant component, or nothing if that is not known.
  /// It is filled only for controllers of up to 10,000 states.
  std::vector<std::vector<StateId>> plantStates;
  bool isMostPermissive = false;
  /// Indices of goals in `liveness` that become unreachable after some run: there it wins only because an assumption
  /// fails.
  std::vector<size_t> abandoned;
  std::vector<size_t> neverTrue; ///< The goals that hold in no state, if the whole game was explored.

  std::optional<LosingPlay> play;            ///< Shows how the environment wins if there is no controller.
  Budget::Limit limit = Budget::Limit::None; ///< Says why there is neither a controller nor a play.
  SearchStatistics statistics;               ///< Counts only the part of the game that was explored.
};

/// Decides whether there is a controller. The game is explored in growing portions, the first of `firstStates` states.
/// After each portion it is solved twice, with the unexplored states counted as lost and as won. Once both answers
/// agree, the rest need not be explored.
///
/// Safety takes time linear in the game. Marking (Ramadge and Wonham's supremal nonblocking supervisor) and GR(1)
/// (Zielonka's recursion on attractors) take that for each round of their fixed points, of which there are mostly few.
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

/// A list of changes that would make a problem solvable. The list is empty if nothing of its kind helps, or if it takes
/// too long to find out.
struct Remedy {
  std::vector<std::string> names; ///< None of them can be left out.
  bool isSmallest = false;        ///< No shorter list will do either.
};
/// These functions find a remedy by solving variants of the problem, each within about half a million states in total.
/// `states` is the number of states that the original game took.
Remedy goalsToDrop(const ControlProblem &problem, uint64_t states, const Budget &budget);
Remedy actionsToControl(const ControlProblem &problem, uint64_t states, const Budget &budget);

/// Whether a play shows that there is no controller. It is replayed by Search/Interpreter.h, and shares nothing with
/// the solver. Nullopt if the budget ends.
std::optional<bool> certifyLosingPlay(const ControlProblem &problem, const LosingPlay &play, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_CONTROL_SYNTHESIS_H
