//===- Counting.cpp - Proofs by counting ----------------------------------===//

#include "tenon/Engines/Counting/Counting.h"

#include "StateEquation.h"
#include "Traps.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

using namespace counting;

namespace {

/// Strengthens the state equations until they have no solution: first by adding traps, then by a finer partition of the
/// components' states, then by requiring integer solutions.
class CountingProver {
public:
  CountingProver(const Network &network, FaultKinds faults, const Budget &budget)
      : network(network), faults(faults), meter(budget), context(terms) {}

  CountingResult run();

private:
  using Outcome = CountingResult::Outcome;
  /// How the first and the second attempt partition the states of each LTS. Flow equations are far harder for the
  /// solver than counters, so the states of a large LTS are all kept apart only if the QuotientNet stays small.
  static constexpr PartitionOptions CoarsePartition{.maxUnmergedStates = 64, .maxNetSize = 200'000};
  static constexpr PartitionOptions FinePartition{.maxUnmergedStates = ErrorState, .maxNetSize = 5'000};

  Outcome solveAndRefineWithTraps(Sort numberSort);
  void showProgress() const;
  CountingProof takeProof(bool needsIntegers);

  const Network &network;
  FaultKinds faults;
  WorkMeter meter;
  TermContext terms;
  SmtContext context;
  std::optional<QuotientNet> net;
  std::vector<std::vector<StateClassId>> traps;
  bool isSolutionFractional = false; ///< True if the last solution that no trap excludes has a non-integer value.
};

} // namespace

void CountingProver::showProgress() const {
  meter.budget.progress(
      {.text = "equations with " + std::to_string(traps.size()) + (traps.size() == 1 ? " trap" : " traps")});
}

CountingProver::Outcome CountingProver::solveAndRefineWithTraps(Sort numberSort) {
  // Charge the work in advance, so that no solver is started if another engine finishes quickly.
  if (!meter.spend(tuning::WorkPerCountingSolverStart + tuning::WorkPerQuotientNetElement * net->size))
    return Outcome::Inconclusive;
  StateEquation equation(*net, faults, context, numberSort);
  for (const std::vector<StateClassId> &trap : traps)
    equation.addTrap(trap);
  TrapFinder finder(*net, meter);
  for (;;) {
    showProgress();
    SmtAnswer answer = equation.solve(meter.budget);
    if (answer != SmtAnswer::Satisfiable)
      return answer == SmtAnswer::Unsatisfiable ? Outcome::Proved : Outcome::Inconclusive;
    std::vector<StateClassId> occupied = equation.stateClassesInSolution();
    if (occupied.size() != net->components.size() ||
        !meter.spend(tuning::WorkPerStateClassInSolution * net->stateClasses.size()))
      return Outcome::Inconclusive;
    std::vector<StateClassId> trap = finder.findTrapAvoiding(occupied);
    if (trap.empty()) {
      isSolutionFractional = equation.hasFractionalSolution();
      return Outcome::HasFaultySolution;
    }
    equation.addTrap(trap);
    traps.push_back(std::move(trap));
  }
}

CountingProof CountingProver::takeProof(bool needsIntegers) {
  CountingProof proof;
  proof.needsIntegers = needsIntegers;
  for (QuotientNet::ComponentQuotient &component : net->components) {
    proof.components.push_back({std::move(component.classOfState), {}, component.hasFlowEquations});
    for (uint32_t &stateClass : proof.components.back().classOfState)
      stateClass -= component.firstClass;
    for (Counter &counter : component.counters)
      proof.components.back().counterValues.push_back(std::move(counter.valueInState));
  }
  for (const std::vector<StateClassId> &trap : traps) {
    CountingProof::Trap &members = proof.traps.emplace_back();
    for (StateClassId stateClass : trap) {
      uint32_t component = net->stateClasses[stateClass].component;
      members.emplace_back(component, stateClass - net->components[component].firstClass);
    }
  }
  return proof;
}

CountingResult CountingProver::run() {
  net = buildQuotientNet(network, CoarsePartition, meter);
  if (!net || net->stateClasses.size() > meter.budget.stateLimit())
    return {meter.isStopped() ? Outcome::Inconclusive : Outcome::TooLarge};
  Outcome outcome = solveAndRefineWithTraps(Sort::real());
  if (outcome == Outcome::HasFaultySolution && net->canBeRefined)
    if (std::optional<QuotientNet> finer = buildQuotientNet(network, FinePartition, meter)) {
      net = std::move(finer);
      traps.clear();
      outcome = solveAndRefineWithTraps(Sort::real());
    }
  bool needsIntegers = outcome == Outcome::HasFaultySolution && isSolutionFractional;
  if (needsIntegers)
    outcome = solveAndRefineWithTraps(Sort::integer());
  return {outcome, outcome == Outcome::Proved ? takeProof(needsIntegers) : CountingProof()};
}

CountingResult proveByCounting(const Network &network, FaultKinds faults, const Budget &budget) {
  assert(!network.observer && "the equations know only components");
  return CountingProver(network, faults, budget).run();
}

} // namespace tenon
