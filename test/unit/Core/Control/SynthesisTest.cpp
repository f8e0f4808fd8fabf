//===- SynthesisTest.cpp - Controllers against naive fixed points ---------===//

#include "tenon/Core/Control/Synthesis.h"
#include "tenon/Core/Search/ComposedStates.h"

#include "RandomSystems.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

ControlProblem randomProblem(RandomSystems &random, bool isDeterministic) {
  RandomLtsOptions options;
  options.labelPool = {"a", "b", "c", "d", "e"};
  options.minLabels = 3;
  options.nondeterminism = options.tau = !isDeterministic;
  options.tauShare = 0.1;
  options.errorShare = 0.03;
  options.density = 2.4;
  options.end = options.idleLabels = false;
  options.stop = random.chance(0.3);
  ControlProblem problem;
  problem.plant.table = random.table();
  for (unsigned i = random.between(1, 2); i > 0; --i)
    problem.plant.components.push_back({"P", std::make_shared<const Lts>(random.lts(options))});
  if (random.chance(0.2))
    problem.safety.push_back({"SAFE", std::make_shared<const Lts>(random.property(options))});
  for (const std::string &label : random.subset(options.labelPool, 2, 4))
    problem.controllable.insert(random.table()->intern(label));
  std::vector<LabelId> labels = problem.plant.components.front().lts->alphabet().labels();
  labels.resize(std::max<size_t>(labels.size(), 1), random.table()->intern("a"));
  auto condition = [&](bool isInstant) -> StateCondition {
    uint32_t index = problem.fluents.size();
    problem.fluents.push_back(
        {{random.pick(labels)}, {random.pick(labels)}, !isInstant && random.chance(0.3), isInstant});
    return {"F" + std::to_string(index), [index](auto value) { return value(index); }};
  };
  problem.wantsSingleAction = random.chance(0.5);
  if (random.chance(0.3) && isDeterministic) {
    problem.marking = condition(true);
    problem.mayStopInMarkedState = random.chance(0.3);
    if (random.chance(0.3))
      problem.disturbances.insert(random.pick(labels));
    return problem;
  }
  for (auto *conditions : {&problem.liveness, &problem.assumptions})
    for (unsigned i = random.below(3); i > 0; --i)
      conditions->push_back(condition(random.chance(0.5)));
  if (random.chance(0.25))
    problem.buchiCondition = condition(random.chance(0.5));
  return problem;
}

/// The definitions, as fixed points over all states. With a controller, every move that it leaves is the environment's.
class NaiveGame {
public:
  NaiveGame(const ControlProblem &problem, const std::optional<Lts> &controller)
      : problem(problem), network(gameNetwork(problem)), isClosed(controller) {
    if (controller) {
      LtsBuilder strict(controller->alphabet());
      strict.reserveStates(controller->stateCount());
      for (StateId s = 0; s < controller->stateCount(); ++s)
        for (Action a = 1; a <= controller->alphabet().size(); ++a)
          if (auto row = controller->successors(s, a);
              !row.empty() || !problem.controllable.contains(controller->alphabet().label(a)))
            strict.addAction(s, a, row.empty() ? ErrorState : row.front().target);
      network.components.insert(network.components.begin(), {"C", std::make_shared<const Lts>(strict.build("C"))});
    }
    game = *cantFail(composeUpTo(network, UINT32_MAX, Budget()));
  }

  bool isWon() const {
    return fixed(true, [&](const Set &z) {
      std::vector<Set> reaching;
      if (problem.marking)
        reaching.push_back(fixed(false, [&](const Set &y) {
          return all([&](StateId s) {
            return z[s] && (holds(*problem.marking, s) || any_of(game.lts.successors(s), [&](Transition t) {
                              return t.target != ErrorState && y[t.target];
                            }));
          });
        }));
      for (const StateCondition &goal : problem.liveness)
        reaching.push_back(reach(goal, problem.assumptions, z));
      if (problem.buchiCondition)
        reaching.push_back(reach(*problem.buchiCondition, {}, z));
      return all([&](StateId s) { return forces(s, z) && llvm::all_of(reaching, [&](const Set &y) { return y[s]; }); });
    })[0];
  }

private:
  using Set = std::vector<bool>;

  Set all(llvm::function_ref<bool(StateId)> test) const {
    Set result;
    for (StateId s = 0; s < game.lts.stateCount(); ++s)
      result.push_back(test(s));
    return result;
  }
  Set fixed(bool isGreatest, llvm::function_ref<Set(const Set &)> step) const {
    Set last, now(game.lts.stateCount(), isGreatest);
    while (last != now)
      last = std::exchange(now, step(now));
    return now;
  }
  bool holds(const StateCondition &condition, StateId s) const {
    return condition.holds([&](uint32_t i) {
      return (game.componentStates[(s + 1) * network.components.size() - problem.fluents.size() + i] == 0) ==
             problem.fluents[i].initially;
    });
  }
  bool forces(StateId s, const Set &into) const {
    bool hasOwn = false, goesOn = false;
    for (const Transition &t : game.lts.successors(s)) {
      LabelId label = game.lts.alphabet().label(t.action);
      bool isOwn = !isClosed && problem.controllable.contains(label), stays = t.target != ErrorState && into[t.target];
      if (!isOwn && !stays)
        return false;
      hasOwn |= isOwn;
      goesOn |= isOwn ? stays : !problem.disturbances.contains(label);
    }
    return game.lts.successors(s).empty() ? problem.mayStopInMarkedState && holds(*problem.marking, s)
                                          : goesOn || !hasOwn;
  }
  Set reach(const StateCondition &goal, llvm::ArrayRef<StateCondition> assumptions, const Set &z) const {
    return fixed(false, [&](const Set &y) {
      Set start = all([&](StateId s) { return (holds(goal, s) && forces(s, z)) || forces(s, y); });
      for (const StateCondition &assumption : assumptions)
        start = fixed(true, [&](const Set &x) {
          return fixed(false, [&](const Set &w) {
            return all([&](StateId s) {
              return start[s] || (!holds(assumption, s) &&
                                  forces(s, !problem.buchiCondition || holds(*problem.buchiCondition, s) ? x : w));
            });
          });
        });
      return start;
    });
  }

  const ControlProblem &problem;
  Network network;
  bool isClosed;
  ComposedStates game;
};

TEST(Synthesis, AgreesWithNaiveFixedPoints) {
  uint64_t plants = systemsToTry(4000), won = 0;
  Budget budget;
  for (uint64_t seed = 0; seed < plants; ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    bool isDeterministic = seed % 4 != 0;
    ControlProblem problem = randomProblem(random, isDeterministic);
    Synthesis found = synthesize(problem, budget, random.chance(0.5) ? 1 : 1000);
    ASSERT_TRUE(!isDeterministic || NaiveGame(problem, std::nullopt).isWon() == found.controller.has_value());
    ASSERT_TRUE(found.controller ? NaiveGame(problem, found.controller).isWon()
                                 : certifyCounterStrategy(problem, *found.counterStrategy, budget) == true);
    won += found.controller.has_value();
  }
  EXPECT_GT(won, plants / 4);
  EXPECT_LT(won, plants * 3 / 4);
}

TEST(Synthesis, RemediesHelpAndVoidThePlay) {
  unsigned helped = 0;
  Budget budget;
  for (uint64_t seed = 0; seed < systemsToTry(300); ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    ControlProblem problem = randomProblem(random, true), stronger = problem, modest = problem;
    Synthesis found = synthesize(problem, budget);
    if (found.controller)
      continue;
    Remedy actions = actionsToControl(problem, 0, budget), goals = goalsToDrop(problem, 0, budget);
    for (const std::string &name : actions.names) {
      ASSERT_FALSE(NaiveGame(stronger, std::nullopt).isWon());
      stronger.controllable.insert(random.table()->intern(name));
    }
    size_t dropped = std::erase_if(
        modest.liveness, [&](const StateCondition &goal) { return llvm::is_contained(goals.names, goal.name); });
    for (const ControlProblem *mended : {actions.names.empty() ? nullptr : &stronger,
                                         dropped > 0 && dropped == goals.names.size() ? &modest : nullptr})
      if (mended) {
        ASSERT_TRUE(NaiveGame(*mended, std::nullopt).isWon());
        ASSERT_EQ(certifyCounterStrategy(*mended, *found.counterStrategy, budget), false);
        ++helped;
      }
  }
  EXPECT_GT(helped, casesToSee(50));
}

} // namespace
