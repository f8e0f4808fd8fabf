//===- FiniteProgramTest.cpp - Programs as transition systems -------------===//

#include "NaiveMoves.h"
#include "RandomPrograms.h"
#include "RandomSystems.h"

#include "tenon/Core/Lts/Relations.h"
#include "tenon/Lower/Channels/ChannelNames.h"
#include "tenon/Lower/Finite/FiniteProgram.h"

#include "llvm/ADT/STLExtras.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// A monitor without constraints as an LTS over the names of channels; rejecting states are ERROR. Nothing for one that
/// rejects at once.
std::optional<Lts> monitorLts(const ProgramSystem &system, const MessagesByChannel &values, const Alphabet &occurring) {
  const Monitor &monitor = *system.monitor;
  const Program &program = monitor.program;
  auto isBad = [&](Location location) { return location == ErrorLocation || !program.locations[location].accepting; };
  if (isBad(program.initial))
    return std::nullopt;
  auto happens = [&](LabelId label) { // Others a property would do by itself.
    auto channel = values.find(label);
    llvm::ArrayRef<LabelId> images = channel != values.end() ? llvm::ArrayRef(channel->second) : llvm::ArrayRef(label);
    return llvm::any_of(images, [&](LabelId image) { return occurring.contains(image); });
  };
  std::vector<LabelId> alphabet;
  for (LabelId label : program.events)
    if (!llvm::is_contained(system.hidden, label) && happens(label))
      alphabet.push_back(label);
  LtsBuilder builder(system.labels);
  builder.reserveStates(static_cast<StateId>(program.locations.size()));
  for (LabelId label : alphabet)
    builder.addLabel(label);
  for (const ProgramTransition &t : program.transitions)
    if (llvm::is_contained(alphabet, t.action.label))
      builder.add(t.from, t.action.label, isBad(t.to) ? ErrorState : t.to);
  Lts lts = builder.build("P", LtsBuilder::Keep::Reachable, program.initial);
  return monitor.isObserver ? lts : completedProperty(lts);
}

/// No action of a random system begins with the name of a channel.
MessagesByChannel valuesIn(const Network &network, const ProgramSystem &system) {
  MessagesByChannel values;
  Alphabet occurring = network.alphabet();
  for (const Program &program : system.components)
    for (LabelId channel : program.channels)
      values[channel] = occurring.startingWith(system.labels->path(channel));
  return values;
}

Network networkOfParts(ProgramSystem system) {
  for (Program &program : system.components)
    program.variables = system.variables;
  return llvm::cantFail(lowerToNetwork(system, Budget()));
}

} // namespace

TEST(FiniteProgram, VerdictsAreThoseOfThePrograms) {
  unsigned violated = 0, compared = 0, deadlocked = 0;
  for (uint64_t seed = 0; seed < systemsToTry(600); ++seed) {
    RandomSystems random(seed);
    RandomProgramOptions options;
    options.constraintShare = 0;
    options.rejecting = false;
    options.monitor = random.chance(0.7);
    RandomProgramSystem example = randomProgramSystem(random, options);
    const ProgramSystem &system = example.system;
    ExplicitExploration exploration = explore(system, 3000, system.monitor.has_value());
    if (!exploration.complete)
      continue;
    Network network = networkOfParts(system);
    if (system.monitor) {
      MessagesByChannel values = valuesIn(network, system);
      std::optional<Lts> monitor = monitorLts(system, values, network.alphabet());
      if (!monitor)
        continue;
      network.components.push_back({"P", network.restrictToVisible(*network.relabelledToRules(
                                             std::make_shared<const Lts>(withValues(*monitor, values))))});
    }
    SafetyOptions search;
    Budget budget;
    SafetySearch found = searchSafety(network, search, budget);
    std::string shown = "seed " + std::to_string(seed) + "\n" + example.describe();
    ++compared;
    violated += exploration.violationDepth.has_value();
    ASSERT_EQ(exploration.violationDepth.has_value(), found.error.has_value()) << shown;
    if (found.error) { // A component with a choice of initial values has one step more.
      ASSERT_GE(found.error->trace.size(), *exploration.violationDepth) << shown;
      ASSERT_LE(found.error->trace.size(), *exploration.violationDepth + system.components.size()) << shown;
    }
    if (system.monitor)
      continue;
    auto inputs = [](const ProgramVariable &type) { return valuesOf(type); };
    bool deadlocks = llvm::any_of(exploration.states, [&](const ConcreteState &state) {
      return !llvm::is_contained(state.place, ErrorLocation) && possibleMoves(system, state, inputs).empty();
    });
    deadlocked += deadlocks;
    ASSERT_EQ(deadlocks, found.deadlock.has_value()) << shown;
  }
  EXPECT_GT(compared, casesToSee(350));
  EXPECT_GT(violated, casesToSee(100));
  EXPECT_LT(violated, compared - casesToSee(50));
  EXPECT_GT(deadlocked, casesToSee(30));
}

/// The LTS of a whole system violates where the system does, after as many steps.
TEST(FiniteProgram, WholeSystemsViolateAtTheSameDepth) {
  unsigned violated = 0, compared = 0;
  for (uint64_t seed = 0; seed < systemsToTry(800); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random);
    ProgramSystem &system = example.system;
    system.reading = random.chance(0.5) ? ConstraintReading::Urgent : ConstraintReading::Interleaved;
    ExplicitExploration exploration = explore(system, 2000);
    if (!exploration.complete)
      continue;
    ++compared;
    violated += exploration.violationDepth.has_value();
    Budget budget;
    Lts lts = llvm::cantFail(lowerToLts(system, budget));
    bool chooses = lts.hasTau() && llvm::all_of(lts.successors(0), [](const Transition &t) {
                     return t.action == TauAction && t.target != 0;
                   });
    Network network;
    network.table = system.labels;
    network.components = {{"S", std::make_shared<const Lts>(std::move(lts))}};
    SafetySearch found = searchSafety(network, {}, budget);
    std::string shown = "seed " + std::to_string(seed) + "\n" + example.describe();
    ASSERT_EQ(exploration.violationDepth.has_value(), found.error.has_value()) << shown;
    if (found.error) {
      ASSERT_GE(found.error->trace.size(), *exploration.violationDepth) << shown;
      ASSERT_LE(found.error->trace.size(), *exploration.violationDepth + chooses) << shown;
    }
  }
  EXPECT_GT(compared, casesToSee(600));
  EXPECT_GT(violated, casesToSee(200));
}
