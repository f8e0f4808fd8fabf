//===- CertifyPlay.cpp - An independent check of losing plays -------------===//

#include "tenon/Control/Synthesis.h"

#include "tenon/Lts/Interpreter.h"
#include "tenon/Support/StrongComponents.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

class PlayChecker {
public:
  PlayChecker(const ControlProblem &problem, const LosingPlay &play)
      : problem(problem), positions(play.positions), network(gameNetwork(problem)), interpreter(network),
        known(positions.size()) {}

  std::optional<bool> run(const Budget &budget) {
    known.front() = closed({interpreter.initial()});
    for (size_t at = 0; at < positions.size(); ++at) {
      if (at % 256 == 255 && budget.exceeded() != Budget::Limit::None)
        return std::nullopt;
      if (!known[at] || !isFaithful(at))
        return false;
    }
    return problem.marking || !hasWinningCycle();
  }

private:
  /// Where the plant may be; empty if that includes ERROR.
  using Knowledge = std::set<Configuration>;
  using Turn = LosingPlay::Turn;

  Knowledge after(const Knowledge &before, LabelId label) {
    Knowledge result;
    for (const Configuration &c : before)
      for (const Interpreter::Move &move : interpreter.moves(c))
        if (move.label == label)
          result.insert(move.target);
    return result;
  }

  Knowledge closed(Knowledge all) {
    for (size_t size = 0; std::exchange(size, all.size()) != all.size(); all.merge(after(all, LabelTable::Tau)))
      if (any_of(all, isInError))
        return {};
    return all;
  }

  bool holds(const StateCondition &condition, size_t at) const {
    return !known[at]->empty() && condition.holds([&](uint32_t fluent) {
      return (ArrayRef(*known[at]->begin()).take_back(problem.fluents.size())[fluent] == 0) ==
             problem.fluents[fluent].initially;
    });
  }

  /// Whether the position lists all that a configuration offers to whoever has the turn.
  bool covers(size_t at, const Configuration &c) {
    std::vector<Interpreter::Move> moves = interpreter.moves(c);
    auto isControllable = [&](const Interpreter::Move &move) { return problem.controllable.contains(move.label); };
    bool isBlocked = positions[at].turn == Turn::Blocked;
    if (!isBlocked && (moves.empty() ? problem.mayEndMarked && problem.marking && holds(*problem.marking, at)
                                     : none_of(moves, isControllable)))
      return false;
    return all_of(moves, [&](const Interpreter::Move &move) {
      if (!isBlocked && !isControllable(move))
        return problem.disturbances.contains(move.label);
      return move.label == LabelTable::Tau ||
             any_of(positions[at].moves, [&](const LosingPlay::Move &own) { return own.label == move.label; });
    });
  }

  bool isFaithful(size_t at) {
    const LosingPlay::Position &position = positions[at];
    const Knowledge &here = *known[at];
    for (const LosingPlay::Move &move : position.moves) {
      // As many silent steps as there are configurations need a cycle.
      Knowledge next = here;
      for (size_t steps = move.label == LabelTable::Tau ? here.size() : 1; steps > 0; --steps)
        next = after(next, move.label);
      if (next.empty())
        return false;
      next = move.label == LabelTable::Tau ? here : closed(next);
      if (!known[move.target])
        known[move.target] = next;
      if (known[move.target] != next ||
          (problem.marking && positions[move.target].rank >= position.rank + (position.turn == Turn::Blocked ? 1 : 0)))
        return false;
    }
    auto isCovered = [&](const Configuration &c) { return covers(at, c); };
    switch (position.turn) {
    case Turn::Environment:
      return position.moves.size() == 1 && !problem.controllable.contains(position.moves.front().label);
    case Turn::Controller:
      return any_of(here, isCovered);
    case Turn::Blocked:
      return problem.marking && !holds(*problem.marking, at) && all_of(here, isCovered);
    case Turn::Error:
      return here.empty();
    }
    llvm_unreachable("all turns are covered");
  }

  /// Whether a cycle visits the goals and `buchi`, and never `avoided`.
  bool hasCycle(std::vector<StateCondition> goals, const StateCondition *avoided) const {
    if (problem.buchi)
      goals.push_back(*problem.buchi);
    Components parts = findComponents(positions.size(), [&](uint32_t at, size_t i) {
      return i == positions[at].moves.size() || (avoided && holds(*avoided, at))
                 ? std::nullopt
                 : std::optional(positions[at].moves[i].target);
    });
    std::map<uint32_t, std::set<size_t>> visited;
    for (size_t at = 0; at < positions.size(); ++at) {
      if (parts.trivial[parts.of[at]])
        continue;
      std::set<size_t> &own = visited[parts.of[at]];
      for (size_t goal = 0; goal < goals.size(); ++goal)
        if (holds(goals[goal], at))
          own.insert(goal);
      if (own.size() == goals.size())
        return true;
    }
    return false;
  }

  bool hasWinningCycle() const {
    return hasCycle(problem.liveness, nullptr) ||
           any_of(problem.assumptions, [&](const StateCondition &assumption) { return hasCycle({}, &assumption); });
  }

  const ControlProblem &problem;
  ArrayRef<LosingPlay::Position> positions;
  Network network;
  Interpreter interpreter;
  std::vector<std::optional<Knowledge>> known;
};

} // namespace

std::optional<bool> certifyLosingPlay(const ControlProblem &problem, const LosingPlay &play, const Budget &budget) {
  return play.positions.empty() ? false : PlayChecker(problem, play).run(budget);
}

} // namespace tenon
