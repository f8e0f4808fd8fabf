//===- SaturationTest.cpp - Saturation against the direct search ----------===//

#include "tenon/Engines/Saturation/Saturation.h"

#include "tenon/Check/Certify/Certify.h"
#include "tenon/Core/Search/Interpreter.h"

#include "RandomSystems.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

const std::vector<std::string> Labels = {"a", "b", "c", "d", "e", "f", "g", "h"};
const Budget Unlimited;

/// A Petri net of a few sequential processes, with one component for each place. Some steps lose or make a token.
Network netOfPlaces(RandomSystems &random) {
  unsigned processes = random.between(1, 3), length = random.between(2, 4);
  std::vector<LtsBuilder> places(processes * length, LtsBuilder(random.table()));
  for (unsigned step = 0, steps = random.between(4, 16); step < steps; ++step) {
    LabelId label = random.table()->intern(step < Labels.size() ? Labels[step] : "t" + std::to_string(step));
    for (unsigned process = 0; process < processes; ++process) {
      if (process != step % processes && !random.chance(0.25))
        continue;
      unsigned from = step / processes % length, to = random.chance(0.7) ? (from + 1) % length : random.below(length);
      auto marked = [](unsigned place) -> StateId { return place != 0; };
      places[process * length + from].add(marked(from), label, from == to ? marked(from) : !marked(from));
      if (from != to && !random.chance(0.05))
        places[process * length + to].add(!marked(to), label, marked(to));
    }
  }
  Network network = random.network({.property = false});
  network.components.clear();
  for (LtsBuilder &place : places) {
    place.reserveStates(2);
    network.components.push_back({"P", std::make_shared<const Lts>(place.build("P"))});
  }
  return network;
}

Network networkFor(RandomSystems &random) {
  if (random.chance(0.2))
    return netOfPlaces(random);
  RandomNetworkOptions options;
  options.minComponents = 1;
  options.maxComponents = 6;
  options.property = options.component.error = random.chance(0.4);
  options.component.stop = options.component.idleLabels = random.chance(0.4);
  options.component.end = random.chance(0.5);
  options.component.tau = random.chance(0.5);
  options.component.labelPool = Labels;
  options.component.maxLabels = 3;
  options.component.maxStates = 5;
  Network network = random.network(options);
  network.ltsaEndRule = random.chance(0.2);
  for (bool hasIdle = random.chance(0.3); Component & component : network.components) {
    std::vector<bool> idle;
    for (StateId s = 0; s < component.lts->stateCount(); ++s)
      idle.push_back(hasIdle && random.chance(0.6));
    component.lts = std::make_shared<const Lts>(component.lts->withIdle(idle));
  }
  return network;
}

/// Each order goes first in some runs. Some collect garbage all the time, and some pause all the time.
SaturationOptions optionsFor(uint64_t seed, StateDiagram *evidence = nullptr) {
  SaturationOptions options{.reachableSetOutput = evidence, .firstOrderHeuristic = static_cast<unsigned>(seed / 4)};
  if (seed % 2 == 0)
    options.firstCollectionBytes = 8;
  if (seed % 4 < 2)
    options.firstTurnWork = 200;
  return options;
}

/// Takes the very steps, with their targets, and fails the test if one is not possible.
Configuration follow(const Network &network, Configuration state, llvm::ArrayRef<Step> steps) {
  Interpreter interpreter(network);
  for (const Step &step : steps) {
    Configuration next = state;
    for (auto [mover, target] : llvm::zip_equal(step.movers, step.targets))
      next[mover] = target;
    EXPECT_TRUE(llvm::any_of(interpreter.moves(state), [&](const Interpreter::Move &move) {
      return move.target == next && move.movers == step.movers && move.label == step.label &&
             move.visibleLabel == step.visibleLabel;
    }));
    state = next;
  }
  return state;
}

Network cycles(unsigned count, unsigned length) {
  Network network{"CYCLES", std::make_shared<LabelTable>(), {}, {}, {}};
  for (unsigned i = 0; i < count; ++i) {
    LtsBuilder cycle(network.table);
    cycle.reserveStates(length);
    for (StateId s = 0; s < length; ++s)
      cycle.add(s, network.table->intern("tick." + std::to_string(i)), (s + 1) % length);
    network.components.push_back({"C", std::make_shared<const Lts>(cycle.build("C"))});
  }
  return network;
}

TEST(Saturation, FindsTheFaultsAndCountsOfTheDirectSearch) {
  unsigned errors = 0, deadlocks = 0, whole = 0;
  for (uint64_t seed = 0; seed < systemsToTry(1500); ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Network network = networkFor(random);
    Interpreter interpreter(network);
    for (SafetyOptions aim : {SafetyOptions{true, true}, {true, false}, {false, true}}) {
      StateDiagram set;
      SafetySearch direct = searchSafety(network, aim, Unlimited),
                   found = saturateSafety(network, aim, Unlimited, optionsFor(seed, &set));
      ASSERT_EQ(found.limit, Budget::Limit::None);
      ASSERT_EQ(found.error.has_value(), direct.error.has_value());
      ASSERT_EQ(found.deadlock.has_value(), direct.deadlock.has_value());
      if (found.error) {
        Configuration end = follow(network, interpreter.initial(), found.error->trace.steps);
        EXPECT_EQ(llvm::find(end, ErrorState) - end.begin(), found.error->culprit.value());
        ++errors;
      }
      if (found.deadlock) {
        Configuration end = follow(network, interpreter.initial(), found.deadlock->trace.steps);
        EXPECT_EQ(interpreter.outcome(end), ReplayOutcome::Deadlock);
        ++deadlocks;
      }
      if (aim.wantDeadlock && !found.deadlock) {
        EXPECT_EQ(found.statistics.states, direct.statistics.states);
        EXPECT_EQ(found.statistics.transitions, direct.statistics.transitions);
        ++whole;
      }
      if (aim.wantError && aim.wantDeadlock) {
        EXPECT_EQ(certifyInvariant(network, set, ReplayOutcome::Error, Unlimited), !direct.error);
        EXPECT_EQ(certifyInvariant(network, set, ReplayOutcome::Deadlock, Unlimited), !direct.deadlock);
      }
    }
  }
  EXPECT_GT(std::min({errors, deadlocks, whole}), casesToSee(300));
}

TEST(Saturation, CountsWhatCompositionBuilds) {
  unsigned counted = 0;
  for (uint64_t seed = 0; seed < systemsToTry(1000); ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Network network = networkFor(random);
    Lts lts = llvm::cantFail(compose(network, Unlimited));
    std::optional<CompositionSize> size =
        llvm::expectedToOptional(countComposition(network, Unlimited, optionsFor(seed)));
    ASSERT_TRUE(size || lts.end());
    if (!size)
      continue;
    EXPECT_EQ(size->states.getZExtValue(), lts.stateCount());
    EXPECT_EQ(size->transitions.getZExtValue(), lts.transitionCount());
    EXPECT_EQ(size->deadlocks.getZExtValue(), lts.deadlockCount());
    EXPECT_EQ(size->errorTransitions.getZExtValue(), lts.errorTransitionCount());
    ++counted;
  }
  EXPECT_GT(counted, casesToSee(950));
}

TEST(Saturation, FindsTheTerminalSetsOfTheDirectSearch) {
  unsigned violated = 0, met = 0;
  for (uint64_t seed = 0; seed < systemsToTry(1000); ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Network network = networkFor(random);
    auto label = [&] { return random.table()->intern(random.pick(Labels)); };
    std::vector<ProgressRequirement> requirements{{false, {}, {label()}},
                                                  {false, {}, {label(), label(), label()}, false, random.chance(0.3)},
                                                  {true, {label()}, {label()}},
                                                  {false, {}, {label(), label()}, true, random.chance(0.5)}};
    StateDiagram set;
    ProgressSearch direct = searchProgress(network, requirements, Unlimited),
                   found = saturateProgress(network, requirements, Unlimited, optionsFor(seed, &set));
    ASSERT_EQ(found.reachesError, direct.reachesError);
    for (auto [requirement, ours, theirs] : llvm::zip_equal(requirements, found.violations, direct.violations)) {
      ASSERT_EQ(ours.count, std::min<uint64_t>(theirs.count, 1));
      if (!found.reachesError) {
        EXPECT_EQ(certifyProgress(network, set, requirement, Unlimited), ours.count == 0);
      }
      ++(ours.count == 0 ? met : violated);
      if (ours.count == 0)
        continue;
      const TerminalSet &terminal = found.sets[ours.sets.front()];
      EXPECT_NE(certifyProgress(network, {requirement, {&terminal}, {}}, Unlimited), false);
      EXPECT_EQ(follow(network, Interpreter(network).initial(), terminal.run.prefix.steps), terminal.run.entry);
      EXPECT_EQ(follow(network, terminal.run.entry, terminal.run.cycle), terminal.run.entry);
    }
  }
  EXPECT_GT(std::min(violated, met), casesToSee(500));
}

TEST(Saturation, TheCertificateMissesNoState) {
  unsigned tampered = 0;
  for (uint64_t seed = 0; seed < systemsToTry(500); ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Network network = networkFor(random);
    StateDiagram set;
    saturateSafety(network, {}, Unlimited, {0, &set});
    ASSERT_EQ(certifyInvariant(network, set, {}, Unlimited), true);
    // Each edge carries a reachable state, and no smaller set is an invariant.
    auto &nodes = set.levels[random.below(set.levels.size())].nodes;
    auto &edges = nodes[random.below(nodes.size())];
    tampered += edges.size() > 1;
    StateDiagram partial = set;
    partial.levels.pop_back();
    EXPECT_EQ(certifyInvariant(network, partial, {}, Unlimited), false);
    edges.erase(edges.begin() + random.below(edges.size()));
    EXPECT_EQ(certifyInvariant(network, set, {}, Unlimited), false);
  }
  EXPECT_GT(tampered, casesToSee(100));
}

TEST(Saturation, CountsBeyondAnyMachineNumber) {
  SearchStatistics counts = saturateSafety(cycles(400, 10), {}, Unlimited).statistics;
  EXPECT_EQ(counts.states, uint64_t(INT64_MAX));
  EXPECT_EQ(counts.manyStates, "1" + std::string(400, '0'));
  EXPECT_EQ(counts.manyTransitions, "4" + std::string(402, '0'));
}

TEST(Saturation, HasStackForTheMostComponents) {
  Network network = cycles(MaxSaturatedComponents, 1);
  LabelId start = network.table->intern("start");
  LtsBuilder builder(network.table);
  builder.reserveStates(2);
  builder.add(0, start, 1);
  auto once = std::make_shared<const Lts>(builder.build("ONCE"));
  for (Component &component : network.components)
    component.lts = once;
  StateDiagram set;
  SafetySearch search = saturateSafety(network, {}, Unlimited, {0, &set});
  EXPECT_EQ(search.deadlock.value().trace.size(), 1u);
  EXPECT_EQ(search.statistics.states, 2u);
  EXPECT_EQ(certifyInvariant(network, set, ReplayOutcome::Error, Unlimited), true);
}

TEST(Saturation, StopsWhereverTheBudgetEnds) {
  Network network = cycles(300, 20);
  ProgressRequirement absent{false, {}, {network.table->intern("tock")}};
  unsigned stopped = 0;
  for (uint64_t states = 1;; states += states / 4 + 1) {
    SaturationOptions options{.maxStates = states};
    Budget budget;
    double known = 0;
    budget.onProgress = [&](const SearchProgress &progress) { known = progress.reachable; };
    SafetySearch safety = saturateSafety(network, {}, budget, options);
    EXPECT_FALSE(safety.error || safety.deadlock);
    ProgressSearch progress = saturateProgress(network, absent, budget, options);
    if (progress.limit == Budget::Limit::None) {
      EXPECT_EQ(progress.sets.at(0).missing, absent.labels);
      EXPECT_GT(known, 1e300);
      break;
    }
    EXPECT_EQ(progress.limit, Budget::Limit::States);
    EXPECT_TRUE(progress.sets.empty());
    ++stopped;
  }
  EXPECT_GT(stopped, 20u);

  Budget small;
  small.setMaxStates(100);
  EXPECT_EQ(saturateSafety(network, {}, small).limit, Budget::Limit::Memory);
}

} // namespace
