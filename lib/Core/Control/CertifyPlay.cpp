//===- CertifyPlay.cpp - An independent check of losing plays -------------===//

#include "tenon/Core/Control/Synthesis.h"

#include "tenon/Core/Search/Interpreter.h"
#include "tenon/Support/StrongComponents.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

class PlayChecker {
public:
  PlayChecker(const ControlProblem &problem, const CounterStrategy &play)
      : problem(problem), positions(play.positions), network(gameNetwork(problem)), interpreter(network),
        beliefAtPosition(positions.size()) {}

  std::optional<bool> run(const Budget &budget) {
    beliefAtPosition.front() = silentClosureOf({interpreter.initial()});
    for (size_t at = 0; at < positions.size(); ++at) {
      if (at % 256 == 255 && budget.exceeded() != Budget::Limit::None)
        return std::nullopt;
      if (!beliefAtPosition[at] || !isPositionValid(at))
        return false;
    }
    return problem.marking || !hasControllerWinningCycle();
  }

private:
  /// The sorted set of configurations that the plant may be in. It is empty if the plant may be in ERROR.
  using BeliefSet = SmallVector<Configuration, 1>;
  using Moves = std::vector<Interpreter::Move>;
  using Turn = CounterStrategy::Turn;

  SmallVector<Moves, 1> movesOf(const BeliefSet &here) const {
    SmallVector<Moves, 1> all;
    for (const Configuration &c : here)
      all.push_back(interpreter.moves(c));
    return all;
  }

  /// Returns `result` extended by the targets of all moves with this label.
  static BeliefSet addTargetsOfLabel(ArrayRef<Moves> all, LabelId label, BeliefSet result = {}) {
    for (const Moves &moves : all)
      for (const Interpreter::Move &move : moves)
        if (move.label == label)
          result.push_back(move.target);
    llvm::sort(result);
    result.erase(llvm::unique(result), result.end());
    return result;
  }

  BeliefSet silentClosureOf(BeliefSet all) const {
    for (size_t size = 0; hasTau && std::exchange(size, all.size()) != all.size();)
      all = addTargetsOfLabel(movesOf(all), LabelTable::Tau, all);
    if (any_of(all, isInError))
      all.clear();
    return all;
  }

  bool holds(const StateCondition &condition, size_t at) const {
    return !beliefAtPosition[at]->empty() && condition.holds([&](uint32_t fluent) {
      return (ArrayRef(*beliefAtPosition[at]->begin()).take_back(problem.fluents.size())[fluent] == 0) ==
             problem.fluents[fluent].initially;
    });
  }

  /// Returns true if position `at` lists every visible move in `moves` that the player whose turn it is could choose.
  bool listsAllPlayerMoves(size_t at, const Moves &moves) {
    auto isControllable = [&](const Interpreter::Move &move) { return problem.controllable.contains(move.label); };
    bool isBlocked = positions[at].turn == Turn::Blocked;
    if (!isBlocked && (moves.empty() ? problem.mayStopInMarkedState && problem.marking && holds(*problem.marking, at)
                                     : none_of(moves, isControllable)))
      return false;
    return all_of(moves, [&](const Interpreter::Move &move) {
      if (!isBlocked && !isControllable(move))
        return problem.disturbances.contains(move.label);
      return move.label == LabelTable::Tau ||
             any_of(positions[at].moves, [&](const CounterStrategy::Move &own) { return own.label == move.label; });
    });
  }

  bool isPositionValid(size_t at) {
    const CounterStrategy::Position &position = positions[at];
    const BeliefSet &here = *beliefAtPosition[at];
    SmallVector<Moves, 1> offered = movesOf(here);
    for (const CounterStrategy::Move &move : position.moves) {
      // A tau move means divergence. A silent path with as many steps as there are configurations proves divergence,
      // since the path must contain a cycle.
      BeliefSet next = addTargetsOfLabel(offered, move.label);
      for (size_t steps = move.label == LabelTable::Tau ? here.size() : 1; steps > 1; --steps)
        next = addTargetsOfLabel(movesOf(next), move.label);
      if (next.empty())
        return false;
      if (move.label == LabelTable::Tau)
        next = here;
      else
        next = silentClosureOf(std::move(next));
      if (!beliefAtPosition[move.target])
        beliefAtPosition[move.target] = next;
      if (beliefAtPosition[move.target] != next ||
          (problem.marking && positions[move.target].rank >= position.rank + (position.turn == Turn::Blocked ? 1 : 0)))
        return false;
    }
    auto isCovered = [&](const Moves &moves) { return listsAllPlayerMoves(at, moves); };
    switch (position.turn) {
    case Turn::Environment:
      return position.moves.size() == 1 && !problem.controllable.contains(position.moves.front().label);
    case Turn::Controller:
      return any_of(offered, isCovered);
    case Turn::Blocked:
      return problem.marking && !holds(*problem.marking, at) && all_of(offered, isCovered);
    case Turn::Error:
      return here.empty();
    }
    llvm_unreachable("all turns are covered");
  }

  /// Returns true if the play has a cycle that visits all `goals` and ControlProblem::buchiCondition, and on which
  /// `avoided` never holds.
  bool hasCycleThroughGoals(std::vector<StateCondition> goals, const StateCondition *avoided) const {
    if (problem.buchiCondition)
      goals.push_back(*problem.buchiCondition);
    Components parts = findComponents(positions.size(), [&](uint32_t at, size_t i) {
      return i == positions[at].moves.size() || (avoided && holds(*avoided, at))
                 ? std::nullopt
                 : std::optional(positions[at].moves[i].target);
    });
    std::map<uint32_t, std::set<size_t>> visited;
    for (size_t at = 0; at < positions.size(); ++at) {
      if (parts.isTrivial[parts.componentOfNode[at]])
        continue;
      std::set<size_t> &own = visited[parts.componentOfNode[at]];
      for (size_t goal = 0; goal < goals.size(); ++goal)
        if (holds(goals[goal], at))
          own.insert(goal);
      if (own.size() == goals.size())
        return true;
    }
    return false;
  }

  bool hasControllerWinningCycle() const {
    return hasCycleThroughGoals(problem.liveness, nullptr) ||
           any_of(problem.assumptions,
                  [&](const StateCondition &assumption) { return hasCycleThroughGoals({}, &assumption); });
  }

  const ControlProblem &problem;
  ArrayRef<CounterStrategy::Position> positions;
  Network network;
  Interpreter interpreter;
  bool hasTau = any_of(network.components, [](const Component &c) { return c.lts->hasTau(); });
  std::vector<std::optional<BeliefSet>> beliefAtPosition;
};

} // namespace

std::optional<bool> certifyCounterStrategy(const ControlProblem &problem, const CounterStrategy &play,
                                           const Budget &budget) {
  return play.positions.empty() ? false : PlayChecker(problem, play).run(budget);
}

} // namespace tenon
