//===- FiniteStatesTest.cpp - Packed states against the composition -------===//

#include "tenon/Core/CompiledSteps/FiniteStates.h"

#include "RandomPrograms.h"

#include <gtest/gtest.h>

#include <set>

using namespace tenon;
using namespace tenon::test;

/// The successors are the steps of stepsFrom() whose guards hold, with their positions, targets and values.
static void compareSuccessors(const ProgramSystem &system, FiniteStates &states, uint32_t state) {
  RowLayout layout(system.variables);
  std::vector<int64_t> row = states.row(state);
  auto before = [&](VariableId id) { return layout.valueOf(id, row); };
  std::vector<SystemStep> steps = stepsFrom(system, states.place(state));
  std::set<size_t> expected, taken;
  for (size_t position = 0; position < steps.size(); ++position)
    if (evaluate(steps[position].guard, before).scalar().numerator != 0)
      expected.insert(position);
  uint64_t unlimited = ~uint64_t(0);
  states.forEachSuccessor(state, unlimited, [&](const FiniteStates::Successor &successor) {
    taken.insert(successor.stepIndex);
    const SystemStep &step = steps.at(successor.stepIndex);
    EXPECT_TRUE(states.place(successor.state) == step.target);
    for (VariableId id = 0; id < system.variables.size(); ++id) {
      DataValue value = before(id);
      for (const SystemStep::Update &update : step.updates)
        if (update.variable == id)
          value = evaluate(update.value,
                           [&](VariableId v) { return v < FirstInput ? before(v) : successor.inputs[v - FirstInput]; });
      if (!states.isLive(step.target, id))
        value.elements.edit().assign(value.elements.size(), Rational(llvm::DynamicAPInt(states.domain(id).low)));
      EXPECT_TRUE(layout.valueOf(id, states.row(successor.state)) == value);
    }
  });
  EXPECT_EQ(taken, expected);
}

TEST(FiniteStates, KeptStepsAreThoseOfEveryPlace) {
  for (uint64_t seed = 0; seed < systemsToTry(1000) && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random);
    example.system.reading = seed % 2 ? ConstraintReading::Urgent : ConstraintReading::Interleaved;
    SCOPED_TRACE(example.describe());
    FiniteStates states(example.system);
    states.forEachInitialState([&](uint32_t) { return states.size() < 10; });
    for (uint32_t state = 0; state < std::min<size_t>(states.size(), 300); ++state)
      if (!isViolation(example.system, states.place(state)))
        compareSuccessors(example.system, states, state);
    EXPECT_FALSE(states.hasOverflowed());
  }
}
