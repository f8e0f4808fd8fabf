//===- CompositionalTest.cpp - Compositional minimization -----------------===//

#include "../../../../lib/Core/Search/CompositionalReducer.h"
#include "RandomSystems.h"

#include "tenon/Core/Lts/Relations.h"
#include "tenon/Core/Search/Compositional.h"
#include "tenon/Core/Search/Interpreter.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;
using tenon::detail::Strategy;

namespace {

SafetySearch compositional(const Network &network, const SafetyOptions &options = {},
                           CompositionalStatistics *statistics = nullptr) {
  return llvm::cantFail(searchCompositional(network, options, Budget(), statistics));
}

std::string describeComponents(const Network &network) {
  std::string text;
  for (const Component &c : network.components)
    text += test::describe(*c.lts) + "\n";
  return text + (network.ltsaEndRule ? "LTSA's END rule\n" : "");
}

/// Each order by itself, with and without restraint. With a tiny cap, most compositions fail at first, so that the
/// search gets many groups.
std::vector<Strategy> singleStrategies() {
  std::vector<Strategy> all;
  for (Strategy::Order order :
       {Strategy::Order::FewestLabels, Strategy::Order::FewestStates, Strategy::Order::MostSharedLabels})
    for (bool usesNeighbors : {false, true})
      for (size_t cap : {1, 1 << 20})
        all.push_back({order, usesNeighbors, cap});
  return all;
}

SafetySearch compositional(const Network &network, const SafetyOptions &options, llvm::ArrayRef<Strategy> strategies,
                           CompositionalStatistics *statistics = nullptr) {
  return tenon::detail::searchCompositional(network, options, {options.wantDeadlock, options.wantError}, strategies,
                                            Budget(), statistics);
}

/// Takes the very transitions that the steps name, and fails the test if the network has no such step.
Configuration follow(const Network &network, llvm::ArrayRef<Step> steps, Configuration at = {}) {
  Interpreter interpreter(network);
  if (at.empty())
    at = interpreter.initial();
  for (const Step &step : steps) {
    Configuration next = at;
    for (auto [mover, target] : llvm::zip_equal(step.movers, step.targets))
      next[mover] = target;
    EXPECT_TRUE(llvm::any_of(interpreter.moves(at), [&](const Interpreter::Move &move) {
      return move.visibleLabel == step.visibleLabel && move.movers == step.movers && move.target == next;
    }));
    at = next;
  }
  return at;
}

/// Copies of a client that share a server. The server cannot tell them apart, so their labels can be joined.
void addClients(RandomSystems &random, const RandomLtsOptions &shape, Network &network) {
  std::vector<std::string> prefixes{"p.1", "p.2", "p.3"};
  Lts client = random.lts(shape);
  for (const std::string &prefix : prefixes)
    network.components.push_back(
        {"C", std::make_shared<const Lts>(prefixed(random.chance(0.7) ? client : random.lts(shape), prefix))});
  for (unsigned n = random.between(1, 2); n > 0; --n)
    network.components.push_back({"S", std::make_shared<const Lts>(shared(random.lts(shape), prefixes))});
}

/// The networks for one seed. Those without STOP and idle labels go on for long enough that neighbors restrain them.
std::vector<Network> randomNetworks(uint64_t seed, bool withError) {
  RandomNetworkOptions plain;
  plain.priority = false;
  plain.property = plain.component.error = withError;
  RandomNetworkOptions wide = plain;
  wide.minComponents = 4;
  wide.maxComponents = 6;
  wide.component.maxStates = 4;
  wide.component.labelPool = {"a", "b", "c", "d", "e", "f", "g"};
  wide.component.errorShare = 0.02;
  RandomNetworkOptions lively = wide;
  lively.component.minStates = lively.component.minLabels = 2;
  lively.component.maxLabels = 3;
  lively.component.density = 2.5;
  lively.component.tauShare = 0.05;
  lively.component.stop = lively.component.idleLabels = false;
  RandomNetworkOptions silent = plain;
  silent.component.tauShare = 0.6;
  silent.component.stop = silent.component.error = silent.property = false;
  RandomNetworkOptions served = lively;
  served.minComponents = served.maxComponents = 1;
  served.component.labelPool = {"a", "b", "c"};

  std::vector<Network> networks;
  for (const RandomNetworkOptions *shape : {&plain, &wide, &lively, &silent, &served}) {
    RandomSystems random(seed);
    Network &network = networks.emplace_back(random.network(*shape));
    if (shape == &served) {
      network.components.clear();
      addClients(random, served.component, network);
    }
    network.ltsaEndRule = random.chance(0.3);
    if (random.chance(0.3))
      for (Component &c : network.components)
        c.lts = std::make_shared<const Lts>(c.lts->withIdle({random.chance(0.7)}));
  }
  return networks;
}

/// How often the comparisons have met what they are meant to test.
struct Coverage {
  uint64_t restrained = 0, joined = 0;

  void add(const CompositionalStatistics &statistics) {
    restrained += statistics.restrained != 0;
    joined += statistics.joinedLabels != 0;
  }
};

/// Compares the verdicts with those of the plain search, and the traces with the interpreter. Only runs with a finding
/// count for the coverage.
void checkAgainstSearch(const Network &network, const SafetySearch &expected, llvm::ArrayRef<Strategy> strategies,
                        Coverage &coverage) {
  for (auto [error, deadlock] : {std::pair(true, true), std::pair(false, true), std::pair(true, false)}) {
    CompositionalStatistics statistics;
    SafetySearch found = compositional(network, {error, deadlock}, strategies, &statistics);
    EXPECT_EQ(found.limit, Budget::Limit::None);
    ASSERT_EQ(found.error.has_value(), error && expected.error);
    ASSERT_EQ(found.deadlock.has_value(), deadlock && expected.deadlock);
    if (found.error) {
      ASSERT_TRUE(found.error->culprit.has_value());
      EXPECT_EQ(follow(network, found.error->trace.steps)[*found.error->culprit], ErrorState);
    }
    if (found.deadlock) {
      EXPECT_EQ(Interpreter(network).outcome(follow(network, found.deadlock->trace.steps)), ReplayOutcome::Deadlock);
    }
    if (found.error || found.deadlock)
      coverage.add(statistics);
  }
  SafetySearch first = compositional(network, {true, true, true}, strategies);
  EXPECT_EQ(first.error || first.deadlock, expected.error || expected.deadlock);
  EXPECT_FALSE(first.error && first.deadlock);
}

TEST(Compositional, RandomNetworksGiveTheVerdictsOfTheSearch) {
  std::vector<Strategy> strategies = singleStrategies();
  std::vector<Coverage> coverage(strategies.size());
  uint64_t runs = systemsToTry(200);
  for (uint64_t seed = 0; seed < runs; ++seed)
    for (const Network &network : randomNetworks(seed, /*withError=*/true)) {
      SCOPED_TRACE(describeComponents(network));
      SafetySearch expected = searchSafety(network, {}, Budget());
      for (size_t i = 0; i < strategies.size(); ++i) {
        checkAgainstSearch(network, expected, strategies[i], coverage[i]);
        ASSERT_FALSE(HasFailure()) << "seed " << seed << ", strategy " << i;
      }
    }
  for (auto [strategy, met] : llvm::zip(strategies, coverage)) {
    EXPECT_GT(met.joined, runs / 8);
    if (strategy.prunesByNeighbors && strategy.maxProductSize > 1) {
      EXPECT_GT(met.restrained, runs / 8);
    }
  }
}

/// The projection on some labels must be weakly bisimilar to the whole, and a violation of progress that it has must
/// become a run of the network.
void checkProjection(const Network &network, llvm::ArrayRef<LabelId> seen, Strategy strategy, uint64_t &lifted) {
  Budget budget;
  ProjectedNetwork projection = tenon::detail::project(network, seen, 0, strategy, budget);
  ASSERT_EQ(projection.limit, Budget::Limit::None);
  if (!network.restRule().isSatisfiable()) {
    Lts whole = mapLabels(llvm::cantFail(compose(network, budget)), [&](LabelId label, auto &images) {
      images.push_back(llvm::is_contained(seen, label) ? label : LabelTable::Tau);
    });
    EXPECT_TRUE(
        llvm::cantFail(compareLts(whole, *projection.network.components[0].lts, Equivalence::Weak, budget)).equivalent);
  }
  ProgressRequirement requirement{false, {}, {seen.front()}};
  ProgressSearch small = searchProgress(projection.network, requirement, budget);
  ASSERT_EQ(small.sets.empty(), searchProgress(network, requirement, budget).sets.empty());
  for (const TerminalSet &set : small.sets) {
    std::optional<Lasso> run = projection.lift(set.run);
    ASSERT_TRUE(run.has_value());
    Configuration entry = follow(network, run->prefix.steps);
    EXPECT_TRUE(llvm::equal(entry, run->entry));
    EXPECT_EQ(follow(network, run->cycle, entry), entry);
    EXPECT_EQ(run->cycle.empty(), Interpreter(network).moves(entry).empty());
    EXPECT_TRUE(llvm::none_of(run->cycle, [&](const Step &step) { return step.label == seen.front(); }));
    lifted += !run->cycle.empty();
  }
}

TEST(Compositional, RandomProjectionsKeepTheRuns) {
  uint64_t runs = systemsToTry(100), lifted = 0;
  for (uint64_t seed = 0; seed < runs; ++seed)
    for (const Network &network : randomNetworks(seed, /*withError=*/false)) {
      SCOPED_TRACE(describeComponents(network));
      std::vector<LabelId> seen = network.visibleAlphabet().labels();
      if (seen.empty())
        continue;
      std::rotate(seen.begin(), seen.begin() + seed % seen.size(), seen.end());
      seen.resize(std::min<size_t>(seen.size(), 1 + seed % 3));
      for (Strategy strategy : singleStrategies()) {
        checkProjection(network, seen, strategy, lifted);
        ASSERT_FALSE(HasFailure()) << "seed " << seed;
      }
    }
  EXPECT_GT(lifted, runs);
}

/// A component from (from, label, to) triples; `end` is the END state, if any.
Component component(const std::shared_ptr<LabelTable> &table,
                    const std::vector<std::tuple<StateId, std::string, StateId>> &edges,
                    std::optional<StateId> end = {}, const std::vector<std::string> &extra = {}) {
  LtsBuilder builder(table);
  builder.reserveStates(1);
  for (const auto &[from, label, to] : edges) {
    builder.reserveStates(std::max(from, to == ErrorState ? 0 : to) + 1);
    builder.add(from, table->intern(label), to);
  }
  for (const std::string &label : extra)
    builder.addLabel(table->intern(label));
  if (end)
    builder.setEnd(*end);
  return {"P", std::make_shared<const Lts>(builder.build("P", LtsBuilder::Keep::All))};
}

TEST(Compositional, EndRule) {
  auto table = std::make_shared<LabelTable>();
  Component ends = component(table, {{0, "a", 1}}, 1), loops = component(table, {{0, "a", 0}});
  Component stops = component(table, {{0, "b", 1}}), silent = component(table, {{0, "tau", 0}});
  Component ended = component(table, {}, 0), stopped = component(table, {});
  auto deadlocks = [&](std::vector<Component> components, bool ltsaEndRule = false) {
    Network network{"S", table, std::move(components), {}, {}, ltsaEndRule, {}};
    bool plain = searchSafety(network, {}, Budget()).deadlock.has_value();
    EXPECT_EQ(compositional(network).deadlock.has_value(), plain);
    return plain;
  };
  EXPECT_FALSE(deadlocks({ends}));
  EXPECT_FALSE(deadlocks({ends, loops}));
  EXPECT_FALSE(deadlocks({ends, loops, loops}));
  EXPECT_FALSE(deadlocks({ends, stopped}));
  EXPECT_TRUE(deadlocks({ends, stops}));
  EXPECT_TRUE(deadlocks({ends, stops, loops}));
  EXPECT_FALSE(deadlocks({ends, stops, silent}));
  EXPECT_FALSE(deadlocks({ended}));
  EXPECT_TRUE(deadlocks({ended}, true));
  EXPECT_FALSE(deadlocks({ended, ends}, true));
  EXPECT_TRUE(deadlocks({stopped}));
  EXPECT_TRUE(deadlocks({stopped, stopped, stopped}));
}

/// Once its label is hidden, the pair moves silently for ever, and is bisimilar to one that has stopped.
TEST(Compositional, DivergenceIsNoDeadlock) {
  auto table = std::make_shared<LabelTable>();
  Component loops = component(table, {{0, "go", 1}, {1, "a", 1}}), waits = component(table, {{0, "go", 1}});
  Network network{"S", table, {loops, loops, waits, waits}, {}, {}, false, {}};
  EXPECT_FALSE(compositional(network).deadlock.has_value());
}

TEST(Compositional, SaysWhereItDoesNotApply) {
  RandomSystems random(1);
  Network network = random.network();
  network.priority = Priority();
  llvm::Expected<SafetySearch> result = searchCompositional(network, {}, Budget());
  ASSERT_FALSE(static_cast<bool>(result));
  EXPECT_NE(llvm::toString(result.takeError()).find("priority"), std::string::npos);
}

TEST(Compositional, NothingAtAllIsADeadlock) {
  Network network{"S", std::make_shared<LabelTable>(), {}, {}, {}, false, {}};
  SafetySearch result = compositional(network);
  ASSERT_TRUE(result.deadlock.has_value());
  EXPECT_EQ(result.deadlock->trace.size(), 0u);
}

TEST(Compositional, EndsWithTheBudget) {
  RandomSystems random(3);
  RandomNetworkOptions options;
  options.priority = false;
  options.component.minStates = 200;
  options.component.maxStates = 300;
  options.minComponents = options.maxComponents = 4;
  Network network = random.network(options);
  Budget budget;
  budget.cancel();
  SafetySearch result = llvm::cantFail(searchCompositional(network, {}, budget));
  EXPECT_EQ(result.limit, Budget::Limit::Cancelled);
}

Component cyclicComponent(const std::shared_ptr<LabelTable> &table, const std::vector<std::string> &labels) {
  std::vector<std::tuple<StateId, std::string, StateId>> edges;
  for (StateId s = 0; s < labels.size(); ++s)
    edges.emplace_back(s, labels[s], (s + 1) % labels.size());
  return component(table, edges);
}

Network diningTable(unsigned n) {
  Network network{"DINERS", std::make_shared<LabelTable>(), {}, {}, {}, false, {}};
  auto at = [](unsigned i, const char *what) { return "phil." + std::to_string(i) + "." + what; };
  for (unsigned i = 0; i < n; ++i) {
    network.components.push_back(
        cyclicComponent(network.table, {at(i, "sitdown"), at(i, "right.get"), at(i, "left.get"), at(i, "eat"),
                                        at(i, "left.put"), at(i, "right.put")}));
    std::string mine = at(i, "left"), neighbors = at((i + n - 1) % n, "right");
    network.components.push_back(component(
        network.table,
        {{0, mine + ".get", 1}, {1, mine + ".put", 0}, {0, neighbors + ".get", 1}, {1, neighbors + ".put", 0}}));
  }
  return network;
}

Network buffers(unsigned n) {
  Network network{"CHAIN", std::make_shared<LabelTable>(), {}, {}, {}, false, {}};
  auto link = [](unsigned i) { return "link." + std::to_string(i); };
  for (unsigned i = 0; i < n; ++i)
    network.components.push_back(cyclicComponent(network.table, {link(i), link(i + 1)}));
  return network;
}

/// Stations that pass a token on; the first has it.
Network tokenRing(unsigned n) {
  Network network{"RING", std::make_shared<LabelTable>(), {}, {}, {}, false, {}};
  auto pass = [n](unsigned i) { return "pass." + std::to_string(i % n); };
  for (unsigned i = 0; i < n; ++i) {
    std::string work = "work." + std::to_string(i);
    if (i == 0)
      network.components.push_back(cyclicComponent(network.table, {work, pass(1), pass(0)}));
    else
      network.components.push_back(cyclicComponent(network.table, {pass(i), work, pass(i + 1)}));
  }
  return network;
}

TEST(Compositional, DiningPhilosophers) {
  Network network = diningTable(50);
  CompositionalStatistics statistics;
  SafetySearch result = compositional(network, {}, &statistics);
  ASSERT_TRUE(result.deadlock.has_value());
  EXPECT_FALSE(result.error.has_value());
  EXPECT_EQ(replay(network, result.deadlock->trace), ReplayOutcome::Deadlock);
  EXPECT_LT(statistics.largestStates, 10000u);
}

TEST(Compositional, LongChainsAndRings) {
  for (const Network &network : {buffers(100), tokenRing(50)}) {
    CompositionalStatistics statistics;
    SafetySearch result = compositional(network, {}, &statistics);
    EXPECT_FALSE(result.deadlock.has_value());
    EXPECT_LT(statistics.largestStates, 10000u);
  }
}

/// Independent pairs of components, which are declared apart and all have one label in common.
TEST(Compositional, ACommonLabelIsNoLink) {
  Network network{"CELLS", std::make_shared<LabelTable>(), {}, {}, {}, false, {}};
  for (unsigned side = 0; side < 2; ++side)
    for (unsigned i = 0; i < 14; ++i) {
      std::string on = "on." + std::to_string(i), off = "off." + std::to_string(i);
      network.components.push_back(component(network.table, {{0, "reset", 0}, {0, on, 1}, {1, off, 0}}));
    }
  for (Strategy strategy : tenon::detail::StandardStrategies) {
    CompositionalStatistics statistics;
    EXPECT_FALSE(compositional(network, {}, strategy, &statistics).deadlock.has_value());
    EXPECT_LT(statistics.largestStates, 10u);
  }
}

/// A scheduler lets one worker run at a time, and the workers are linked most closely with each other.
TEST(Compositional, NeighborsRestrain) {
  Network network{"S", std::make_shared<LabelTable>(), {}, {}, {}, false, {}};
  for (const char *name : {"p", "q"}) {
    std::vector<std::tuple<StateId, std::string, StateId>> edges;
    for (StateId s = 0; s < 20; ++s)
      edges.emplace_back(s, name + std::to_string(s), (s + 1) % 20);
    for (unsigned i = 0; i < 40; ++i)
      for (StateId s : {i % 20, (i + i / 20) % 20})
        edges.emplace_back(s, "talk." + std::to_string(i), s);
    network.components.push_back(component(network.table, edges));
  }
  std::vector<std::string> turns;
  for (unsigned s = 0; s < 40; ++s)
    turns.push_back((s < 20 ? "p" : "q") + std::to_string(s % 20));
  network.components.push_back(cyclicComponent(network.table, turns));
  for (auto [usesNeighbors, states] : {std::pair(false, 400u), std::pair(true, 40u)}) {
    CompositionalStatistics statistics;
    compositional(network, {}, Strategy{Strategy::Order::MostSharedLabels, usesNeighbors}, &statistics);
    EXPECT_EQ(statistics.largestStates, states);
  }
}

/// Each cell holds at most one packet, and passes it east or south.
Network torus(unsigned n) {
  Network network{"TORUS", std::make_shared<LabelTable>(), {}, {}, {}, false, {}};
  auto at = [n](const char *way, unsigned x, unsigned y) { return way + std::to_string(x % n * n + y % n); };
  for (unsigned x = 0; x < n; ++x)
    for (unsigned y = 0; y < n; ++y) {
      StateId empty = x + y > n, full = 1 - empty;
      network.components.push_back(component(network.table, {{empty, at("east.", x, y), full},
                                                             {empty, at("south.", x, y), full},
                                                             {full, at("east.", x + 1, y), empty},
                                                             {full, at("south.", x, y + 1), empty}}));
    }
  return network;
}

/// The first order would need far more work for this system than another does.
TEST(Compositional, OrdersTakeTurnsByWork) {
  Network network = torus(6);
  auto run = [&](llvm::ArrayRef<Strategy> strategies, Work most) {
    Work total = 0;
    Budget budget;
    budget.onWork = [&](Work work) { return (total += work) <= most; };
    SafetySearch result = tenon::detail::searchCompositional(network, {}, {}, strategies, budget, nullptr);
    EXPECT_FALSE(result.deadlock.has_value());
    return std::pair(total, result.limit);
  };
  auto [needed, limit] = run(tenon::detail::StandardStrategies, 2000 * WorkPerMillisecond);
  ASSERT_EQ(limit, Budget::Limit::None);
  EXPECT_EQ(run(tenon::detail::StandardStrategies, needed), std::pair(needed, Budget::Limit::None));
  EXPECT_EQ(run(tenon::detail::StandardStrategies[0], needed / 2).second, Budget::Limit::States);
}

TEST(Compositional, Deterministic) {
  Network network = diningTable(8);
  SafetySearch first = compositional(network), second = compositional(network);
  ASSERT_EQ(first.deadlock->trace.size(), second.deadlock->trace.size());
  for (size_t i = 0; i < first.deadlock->trace.size(); ++i)
    EXPECT_EQ(first.deadlock->trace.steps[i].visibleLabel, second.deadlock->trace.steps[i].visibleLabel);
}

} // namespace
