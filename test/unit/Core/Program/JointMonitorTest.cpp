//===- JointMonitorTest.cpp - Monitors together and one by one ------------===//

#include "tenon/Core/Program/JointMonitor.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

#include "RandomPrograms.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

struct SeenFaults {
  bool violates, deadlocks;
};

SeenFaults faultsOf(const ProgramSystem &system, const StepPasses &passes) {
  Budget budget;
  CompiledSteps steps(system, planSteps(system, passes), /*stopsAtViolation=*/true);
  StateSearch search(steps, {.wantDeadlock = false}, budget);
  search.advance(UINT64_MAX);
  return {search.hasSeenError(), search.hasSeenDeadlock()};
}

/// A monitor that violates as soon as a variable has its greatest value.
std::optional<Monitor> watchdogOf(const ProgramSystem &system, uint64_t seed) {
  if (system.variables.empty())
    return std::nullopt;
  VariableId id = seed % system.variables.size();
  const ProgramVariable &variable = system.variables[id];
  if (!variable.high || variable.sort.kind != SortKind::Int)
    return std::nullopt;
  TermContext &terms = *system.terms;
  Monitor monitor;
  monitor.program.locations.emplace_back();
  Term isGreatest = terms.equal(terms.variable(id, variable.sort), terms.number(variable.sort, *variable.high));
  monitor.program.transitions.push_back({0, ProgramAction::constraint(isGreatest), ErrorLocation, {}, {}});
  return monitor;
}

TEST(JointMonitor, ViolatesWhereOneOfItsPartsDoes) {
  unsigned held = 0, onlyOne = 0;
  for (uint64_t seed = 0; seed < systemsToTry(600) && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random, {.observerShare = 0, .constraintShare = 0});
    SCOPED_TRACE(example.describe());
    ProgramSystem system = example.system;
    std::vector<Monitor> monitors(2, *system.monitor);
    monitors.back().program.initial = seed % monitors.back().program.locations.size();
    if (std::optional<Monitor> watchdog = watchdogOf(system, seed); watchdog && seed % 2 == 0)
      monitors.push_back(*watchdog);
    llvm::erase_if(monitors, [&](const Monitor &monitor) { return !isPassiveMonitor(monitor, system); });
    size_t violated = 0;
    for (const Monitor &monitor : monitors) {
      system.monitor = monitor;
      violated += faultsOf(system, {}).violates;
    }
    ASSERT_GE(monitors.size(), 2U);
    SeenFaults joint = faultsOf(*withJointMonitor(system, monitors, SIZE_MAX), StepPasses::all());
    EXPECT_EQ(joint.violates, violated != 0);
    onlyOne += violated == 1;
    if (joint.violates)
      continue;
    ++held;
    system.monitor.reset();
    EXPECT_EQ(joint.deadlocks, faultsOf(system, {}).deadlocks);
  }
  EXPECT_GT(held, casesToSee(30));
  EXPECT_GT(onlyOne, casesToSee(10));
}

} // namespace
