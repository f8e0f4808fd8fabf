//===- ProgramSystemTest.cpp - Steps of compositions ----------------------===//

#include "NaiveMoves.h"
#include "RandomPrograms.h"
#include "RandomSystems.h"

#include "llvm/ADT/STLExtras.h"

#include <gtest/gtest.h>

#include "tenon/Core/Program/FiniteValues.h"
#include <set>

using namespace tenon;
using namespace tenon::test;
using llvm::DynamicAPInt;

namespace {

/// Who moves, and the state afterwards, as a text.
std::string moveText(llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers, const ConcreteState &after) {
  std::string text;
  for (auto [number, position] : movers)
    text += std::to_string(number) + "." + std::to_string(position) + " ";
  for (Location location : after.place)
    text += " " + std::to_string(static_cast<int32_t>(location));
  for (const DataValue &value : after.values)
    text += " " + printValue(value);
  return text;
}

/// The concrete moves that the symbolic steps from a state stand for.
std::set<std::string> concreteSteps(const ProgramSystem &system, const ConcreteState &state) {
  std::set<std::string> moves;
  for (const SystemStep &step : stepsFrom(system, state.place))
    forEachValue(step.inputs, [&](llvm::ArrayRef<DataValue> inputs) {
      auto valueOf = [&](VariableId id) { return id < FirstInput ? state.values[id] : inputs[id - FirstInput]; };
      if (evaluate(step.guard, valueOf).scalar().numerator == 0)
        return;
      ConcreteState result{step.target, state.values};
      for (const SystemStep::Update &update : step.updates)
        result.values[update.variable] = evaluate(update.value, valueOf);
      moves.insert(moveText(step.movers, result));
    });
  return moves;
}

std::set<std::string> replayedSteps(const ProgramSystem &system, const ConcreteState &state) {
  std::set<std::string> moves;
  auto inputs = [](const ProgramVariable &type) { return valuesOf(type); };
  for (const ConcreteMove &move : possibleMoves(system, state, inputs))
    moves.insert(moveText(move.movers, llvm::cantFail(replayMove(system, state, move))));
  return moves;
}

} // namespace

TEST(ProgramSystem, StepsAreThoseOfTheDefinitions) {
  unsigned violated = 0, stepKinds[5] = {};
  for (uint64_t seed = 0; seed < systemsToTry(400); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random);
    ProgramSystem &system = example.system;
    system.reading = random.chance(0.5) ? ConstraintReading::Urgent : ConstraintReading::Interleaved;
    ExplicitExploration exploration = explore(system, 200, false);
    violated += exploration.violationDepth.has_value();
    for (const ConcreteState &state : exploration.states) {
      llvm::ArrayRef<Location> locations(state.place);
      if (llvm::is_contained(locations.take_front(system.components.size()), ErrorLocation))
        continue;
      ASSERT_EQ(concreteSteps(system, state), replayedSteps(system, state))
          << "seed " << seed << "\n"
          << example.describe() << moveText({}, state);
      for (const SystemStep &step : stepsFrom(system, state.place))
        if (step.movers.front().first < system.components.size())
          ++stepKinds[static_cast<int>(
              system.components[step.movers.front().first].transitions[step.movers.front().second].action.kind)];
    }
  }
  // The random systems are worth trying.
  EXPECT_GT(violated, casesToSee(100));
  EXPECT_LT(violated, test::systemsToTry(400) * 7 / 8);
  for (unsigned count : stepKinds)
    EXPECT_GT(count, casesToSee(1000));
}
