//===- NaiveMoves.cpp - The moves of a system, by trying all --------------===//

#include "NaiveMoves.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

namespace {

using Mover = std::pair<uint32_t, uint32_t>;

/// Transitions of a component or the monitor from where it is.
std::vector<Mover> moversOf(const Program &program, uint32_t number, Location location) {
  std::vector<Mover> movers;
  for (uint32_t i = 0; i < program.transitions.size(); ++i)
    if (program.transitions[i].from == location)
      movers.emplace_back(number, i);
  return movers;
}

} // namespace

std::vector<ConcreteMove>
possibleMoves(const ProgramSystem &system, const ConcreteState &state,
              llvm::function_ref<std::vector<DataValue>(const ProgramVariable &type)> valuesOf) {
  using Movers = llvm::SmallVector<Mover, 2>;
  uint32_t count = static_cast<uint32_t>(system.components.size());
  std::vector<std::vector<Mover>> moversOfComponent;
  for (uint32_t i = 0; i < count; ++i)
    moversOfComponent.push_back(moversOf(system.components[i], i, state.place[i]));
  auto actionOf = [&](const Mover &mover) -> const ProgramAction & {
    return system.components[mover.first].transitions[mover.second].action;
  };

  // Everybody alone, every writer with every reader, each with those that have an event of the same name.
  std::vector<Movers> candidates;
  for (uint32_t i = 0; i < count; ++i)
    for (const Mover &first : moversOfComponent[i]) {
      std::vector<Movers> own{{first}};
      if (actionOf(first).kind == ActionKind::Write)
        for (uint32_t j = 0; j < count; ++j)
          for (const Mover &other : moversOfComponent[j])
            if (j != i && actionOf(other).kind == ActionKind::Read)
              own.push_back({first, other});
      bool isEvent = actionOf(first).kind == ActionKind::Event;
      for (uint32_t j = isEvent ? i + 1 : 0; j < count; ++j)
        for (size_t k = 0, end = own.size(); k < end; ++k)
          for (const Mover &other : moversOfComponent[j])
            if (actionOf(other).kind == ActionKind::Event && actionOf(other).label == actionOf(first).label) {
              own.push_back(own[k]);
              own.back().push_back(other);
            }
      llvm::append_range(candidates, own);
    }
  if (system.monitor) {
    std::vector<Mover> watching = moversOf(system.monitor->program, count, state.place[count]);
    size_t end = candidates.size();
    for (const Mover &watcher : watching) {
      for (size_t k = 0; k < end; ++k) {
        candidates.push_back(candidates[k]);
        candidates.back().push_back(watcher);
      }
      candidates.push_back({watcher});
    }
  }

  std::vector<ConcreteMove> moves;
  auto tryMove = [&](ConcreteMove move) {
    llvm::Expected<ConcreteState> after = replayMove(system, state, move);
    if (after)
      moves.push_back(std::move(move));
    else
      llvm::consumeError(after.takeError());
  };
  for (const Movers &movers : candidates) {
    tryMove({movers, {}});
    if (movers.front().first == count || actionOf(movers.front()).inputs.empty())
      continue;
    std::vector<ConcreteMove> partial{{movers, {}}};
    for (const StepInput &input : actionOf(movers.front()).inputs)
      for (const ConcreteMove &shorter : std::exchange(partial, {}))
        for (const DataValue &value : valuesOf(input.asVariable()))
          partial.emplace_back(shorter).inputs.push_back(value);
    llvm::for_each(partial, tryMove);
  }
  return moves;
}

} // namespace tenon
