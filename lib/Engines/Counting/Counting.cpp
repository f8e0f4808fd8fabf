//===- Counting.cpp - Proofs by counting ----------------------------------===//

#include "tenon/Engines/Counting/Counting.h"

#include "StateEquation.h"
#include "Traps.h"

using namespace llvm;

namespace tenon {

using namespace counting;

namespace {

/// Strengthens the state equations until they have no solution: first by adding traps, then by a finer partition of the components' states, then by requiring integer solutions.
class CountingProver {
public:
  CountingProver(const Network &network, CountedFaults faults, const Budget &budget)
      : network(network), faults(faults), meter(budget), context(terms) {}

  CountingResult run();

private:
  using Outcome = CountingResult::Outcome;
  /// How the first and the second attempt partition the states of each LTS. Flow equations are far harder for the solver than counters, so the states of a large LTS are all kept apart only if the QuotientNet stays small.
  static constexpr ZoneOptions Coarse{.maxExactStates = 64, .maxSize = 200'000};
  static constexpr ZoneOptions Fine{.maxExactStates = ErrorState, .maxSize = 5'000};
  static constexpr Work WorkOfStart = 10 * WorkPerMillisecond, WorkOfSize = 4'000, WorkOfZone = 3'000;

  Outcome refute(Sort numberSort);
  void showProgress() const;
  CountingProof takeProof(bool needsIntegers);

  const Network &network;
  CountedFaults faults;
  WorkMeter meter;
  TermContext terms;
  SmtContext context;
  std::optional<ZoneNet> net;
  std::vector<std::vector<ZoneId>> traps;
  bool hasFraction = false; ///< True if the last solution that no trap excludes has a non-integer value.
};

} // namespace

void CountingProver::showProgress() const {
  meter.budget.progress(
      {.text = "equations with " + std::to_string(traps.size()) + (traps.size() == 1 ? " trap" : " traps")});
}

CountingProver::Outcome CountingProver::refute(Sort numberSort) {
  // Charge the work in advance, so that no solver is started if another engine finishes quickly.
  if (!meter.spend(WorkOfStart + WorkOfSize * net->size))
    return Outcome::Inconclusive;
  StateEquation equation(*net, faults, context, numberSort);
  for (const std::vector<ZoneId> &trap : traps)
    equation.addTrap(trap);
  TrapFinder finder(*net, meter);
  for (;;) {
    showProgress();
    SmtAnswer answer = equation.solve(meter.budget);
    if (answer != SmtAnswer::Satisfiable)
      return answer == SmtAnswer::Unsatisfiable ? Outcome::Proved : Outcome::Inconclusive;
    std::vector<ZoneId> occupied = equation.occupiedZones();
    if (occupied.size() != net->leaves.size() || !meter.spend(WorkOfZone * net->zones.size()))
      return Outcome::Inconclusive;
    std::vector<ZoneId> trap = finder.findTrapAvoiding(occupied);
    if (trap.empty()) {
      hasFraction = equation.hasFraction();
      return Outcome::HasFaultySolution;
    }
    equation.addTrap(trap);
    traps.push_back(std::move(trap));
  }
}

CountingProof CountingProver::takeProof(bool needsIntegers) {
  CountingProof proof;
  proof.needsIntegers = needsIntegers;
  for (ZoneNet::Leaf &leaf : net->leaves) {
    proof.leaves.push_back({std::move(leaf.zoneOf), {}, leaf.hasFlowEquations});
    for (uint32_t &zone : proof.leaves.back().zoneOf)
      zone -= leaf.firstZone;
    for (Counter &counter : leaf.counters)
      proof.leaves.back().counters.push_back(std::move(counter.values));
  }
  for (const std::vector<ZoneId> &trap : traps) {
    CountingProof::Trap &members = proof.traps.emplace_back();
    for (ZoneId zone : trap) {
      uint32_t leaf = net->zones[zone].leaf;
      members.emplace_back(leaf, zone - net->leaves[leaf].firstZone);
    }
  }
  return proof;
}

CountingResult CountingProver::run() {
  net = divideIntoZones(network, Coarse, meter);
  if (!net || net->zones.size() > meter.budget.stateLimit())
    return {meter.isStopped() ? Outcome::Inconclusive : Outcome::TooLarge};
  Outcome outcome = refute(Sort::real());
  if (outcome == Outcome::HasFaultySolution && net->isCoarse)
    if (std::optional<ZoneNet> finer = divideIntoZones(network, Fine, meter)) {
      net = std::move(finer);
      traps.clear();
      outcome = refute(Sort::real());
    }
  bool needsIntegers = outcome == Outcome::HasFaultySolution && hasFraction;
  if (needsIntegers)
    outcome = refute(Sort::integer());
  return {outcome, outcome == Outcome::Proved ? takeProof(needsIntegers) : CountingProof()};
}

CountingResult proveByCounting(const Network &network, CountedFaults faults, const Budget &budget) {
  assert(!network.observer && "the equations know only components");
  return CountingProver(network, faults, budget).run();
}

} // namespace tenon
