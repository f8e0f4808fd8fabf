//===- LoopsTest.cpp - Loops against their copies -------------------------===//

#include "RandomLoops.h"
#include "RandomSystems.h"
#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/Expansion.h"

#include <gtest/gtest.h>

#include <set>

using namespace tenon;
using namespace tenon::test;

namespace {

using Vector = std::vector<uint64_t>;

/// Walks through the packed states of a system, and tells them by their values.
struct Wanderer {
  Wanderer(const ProgramSystem &system, unsigned listLength)
      : system(system), steps(system, planOf(system, listLength), true) {}

  static StepPlan planOf(const ProgramSystem &system, unsigned listLength) {
    StepPlan plan = planSteps(system, {.resetDeadVariables = false});
    plan.reservedCapacity = {listLength, listLength};
    return plan;
  }

  std::string textOf(const uint64_t *state) const {
    std::string text = std::to_string(steps.locationIn(state, 0)) + std::to_string(steps.locationIn(state, 1));
    for (VariableId id = 0; id < system.variables.size(); ++id) {
      DataValue value = *steps.valueIn(state, id);
      text += ";";
      for (auto [position, number] : llvm::enumerate(value.elements))
        if (number.numerator != 0)
          text += " " + std::to_string(static_cast<int64_t>(number.numerator) + position);
    }
    return text;
  }

  std::set<std::string> expand() {
    SuccessorBuffer buffer(here.size());
    generator->expand(here.data(), buffer);
    std::set<std::string> texts;
    std::set<Vector> vectors;
    for (size_t i = 0; i < buffer.size(); ++i)
      if (buffer.isError(i))
        texts.insert("ERROR");
      else
        vectors.emplace(buffer.vector(i), buffer.vector(i) + here.size());
    for (const Vector &vector : vectors)
      EXPECT_EQ(known.try_emplace(*texts.insert(textOf(vector.data())).first, vector).first->second, vector);
    return texts;
  }

  const ProgramSystem &system;
  CompiledSteps steps;
  std::unique_ptr<NextState::Generator> generator = steps.generator();
  Vector here = Vector(steps.fieldEndMask().size());
  std::map<std::string, Vector> known;
};

ProgramSystem copiesOf(ProgramSystem system) {
  EXPECT_FALSE(expandBinders(system, Budget()));
  return system;
}

/// Returns how many states it has compared.
unsigned compare(Wanderer one, Wanderer other, unsigned seed) {
  std::mt19937 random(seed);
  unsigned count = 0;
  for (; count < 12; ++count) {
    std::set<std::string> successors = one.expand();
    if (one.steps.hasReducedCapacity() && one.steps.isIncomplete())
      break;
    EXPECT_EQ(successors, other.expand()) << "seed " << seed;
    if (testing::Test::HasFailure())
      break;
    auto next = std::next(one.known.begin(), static_cast<ptrdiff_t>(random() % one.known.size()));
    one.here = next->second;
    other.here = other.known.at(next->first);
  }
  return count;
}

std::optional<ProgramRun> faultOf(const ProgramSystem &system, StepPlan plan, bool isDeadlock) {
  Budget budget;
  CompiledSteps steps(system, std::move(plan), !isDeadlock);
  StateSearch search(steps, {.wantError = !isDeadlock, .wantDeadlock = isDeadlock}, budget);
  return search.advance(UINT64_MAX) == StateSearch::Status::Found ? steps.runToFault(*search.path(), budget)
                                                                  : std::nullopt;
}

size_t placeCountOf(const ProgramSystem &system) {
  FiniteStates states(system);
  states.forEachInitialState([](uint32_t) { return true; });
  uint64_t unlimited = UINT64_MAX;
  std::set<Place> places;
  for (uint32_t state = 0; state < states.size(); ++state) {
    places.insert(states.place(state));
    states.forEachSuccessor(state, unlimited, [](const FiniteStates::Successor &) {});
  }
  return places.size();
}

} // namespace

TEST(Loops, HaveTheSuccessorsOfTheirCopies) {
  for (unsigned seed = 0; seed < systemsToTry(200) && !HasFailure(); ++seed) {
    RandomLoops random(seed, seed % 20 == 0 ? 21 : 3);
    compare(Wanderer(random.system, 0), Wanderer(copiesOf(random.system), 0), seed);
  }
}

TEST(Loops, FindTheSameInListsAsInBits) {
  unsigned compared = 0;
  for (unsigned seed = 0; seed < systemsToTry(40) && !HasFailure(); ++seed) {
    RandomLoops random(seed, 100);
    ASSERT_TRUE(Wanderer(random.system, 6).steps.hasReducedCapacity());
    compared += compare(Wanderer(random.system, 6), Wanderer(random.system, 0), seed);
  }
  EXPECT_GT(compared, casesToSee(200));
}

TEST(Loops, HaveTheFaultsOfTheirCopies) {
  unsigned faults = 0;
  for (unsigned seed = 0; seed < systemsToTry(100); ++seed) {
    RandomLoops random(seed, 2);
    // In a state of one word, a plan with copies would always search these.
    random.system.variables.emplace_back().sort = Sort::array(Sort::boolean(), 64);
    const ProgramSystem &system = random.system, copies = copiesOf(system);
    ASSERT_EQ(placeCountOf(system), placeCountOf(copies)) << seed;
    bool isDeadlock = seed % 2 == 0, isExpected = faultOf(copies, planSteps(copies, {}), isDeadlock).has_value();
    for (const StepPlan &plan : {planSteps(system, {}), planSteps(system, StepPasses::all()),
                                 planWithExpansion(system, StepPasses::all(), Budget())}) {
      std::optional<ProgramRun> run = faultOf(system, plan, isDeadlock);
      ASSERT_EQ(run.has_value(), isExpected) << seed;
      if (!run)
        continue;
      ++faults;
      for (const ProgramSystem &form : {system, copies, withCopiesFor(system, system, run->moves.distinctValues())}) {
        ProgramRun same = translateRun(form, system, *run);
        ReplayedRun replay = replayRun(form, same.initialValues, same.moves);
        ASSERT_EQ(same.replay.problem.value_or("") + replay.problem.value_or(""), "") << seed;
        ASSERT_EQ(replay.isViolation, !isDeadlock) << seed;
      }
    }
  }
  EXPECT_GT(faults, casesToSee(50));
}

TEST(Loops, ComputeOverRowsWhatTheInterpreterDoes) {
  for (unsigned seed = 0; seed < systemsToTry(500); ++seed) {
    RandomLoops random(seed, 5);
    RowEvaluator machine(random.system.variables);
    std::vector<DataValue> values = random.valuation();
    std::vector<int64_t> row;
    for (const DataValue &value : values)
      for (const Rational &number : value.elements)
        row.push_back(static_cast<int64_t>(number.numerator));
    for (Term term : {random.number(3), random.condition(3)})
      ASSERT_EQ(machine.evaluate(term, row), evaluate(term, [&](VariableId id) { return values[id]; })) << seed;
  }
}
