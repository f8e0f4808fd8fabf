//===- Faults.cpp - ERROR and deadlocks among the reachable states --------===//

#include "Reachable.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

using namespace diagram;

static std::optional<SafetySearch::Finding> findErrorTrace(const NetworkReachableSet &reachable) {
  StateSpace &space = *reachable.space;
  Node failing = space.forest.subtract(reachable.states, space.statesWithoutErrorStep(reachable.states));
  if (failing == Empty || space.meter.isStopped())
    return std::nullopt;
  StateVector last = space.pickState(failing);
  space.meter.progressText = "ERROR is reachable, but the long trace there is not complete";
  SafetySearch::Finding finding{{space.path(space.initial(), last)}, {}};
  space.meter.progressText = space.meter.isStopped() ? space.meter.progressText : nullptr;
  const Step &step = finding.trace.steps.emplace_back(space.failingStep(last));
  finding.culprit = step.movers[find(step.targets, ErrorState) - step.targets.begin()];
  return space.meter.isStopped() ? std::nullopt : std::optional(std::move(finding));
}

static std::optional<SafetySearch::Finding> findDeadlockTrace(const NetworkReachableSet &reachable) {
  StateSpace &space = *reachable.space;
  Node dead = space.statesDisablingEvents(reachable.states, [](const Event &) { return true; });
  dead = space.forest.subtract(dead, space.statesSatisfyingNone(dead, space.encoding->deadlockConditions));
  if (dead == Empty || space.meter.isStopped())
    return std::nullopt;
  space.meter.progressText = "a deadlock is reachable, but the long trace there is not complete";
  SafetySearch::Finding finding{{space.path(space.initial(), space.pickState(dead))}, {}};
  space.meter.progressText = space.meter.isStopped() ? space.meter.progressText : nullptr;
  return space.meter.isStopped() ? std::nullopt : std::optional(std::move(finding));
}

SafetySearch saturateSafety(const Network &network, const SafetyOptions &aim, const Budget &budget,
                            const SaturationOptions &options) {
  Meter meter(budget, workLimitOf(options));
  SafetySearch search;
  NetworkReachableSet reachable = explore(network, aim.wantError, options, meter);
  if (reachable.space && aim.wantError)
    search.error = findErrorTrace(reachable);
  bool isWhole = !search.error;
  if (search.error && aim.wantDeadlock && !aim.stopAtFirst) {
    reachable = {};
    reachable = explore(network, /*stopsAtError=*/false, options, meter);
    isWhole = true;
  }
  if (!meter.isStopped() && isWhole && aim.wantDeadlock)
    search.deadlock = findDeadlockTrace(reachable);
  if (!meter.isStopped())
    search.statistics = statisticsOf(reachable);
  if (!meter.isStopped() && isWhole && options.reachableSetOutput)
    *options.reachableSetOutput = diagramOf(reachable);
  meter.chargeRemainder();
  if (meter.isStopped()) {
    search.statistics = statisticsOf(meter);
  } else if (!isWhole && options.maxWorkForCounting != 0) {
    reachable = {};
    Meter counter(budget, options.maxWorkForCounting);
    NetworkReachableSet whole = explore(network, /*stopsAtError=*/false, options, counter);
    if (!counter.isStopped())
      search.statistics = statisticsOf(whole);
    if (counter.isStopped())
      search.statistics = {};
  }
  bool hasAll = (search.error || !aim.wantError) && (search.deadlock || !aim.wantDeadlock);
  if (!hasAll && !(aim.stopAtFirst && (search.error || search.deadlock)))
    search.limit = meter.limit();
  return search;
}

} // namespace tenon
