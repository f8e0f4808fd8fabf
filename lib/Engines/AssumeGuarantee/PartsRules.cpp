//===- PartsRules.cpp - Fallback rules for when a subset gets expensive ---===//

#include "PartsRules.h"

#include "GrowingSubset.h"
#include "ModularInvariant.h"
#include "PlainPremises.h"
#include "RuleReport.h"
#include "WordAutomaton.h"

using namespace llvm;

namespace tenon {

static std::vector<LtsRef> abstractionsOf(PartsSystem &system, ArrayRef<uint32_t> components,
                                          std::optional<uint32_t> watched, const Budget &budget) {
  std::vector<LtsRef> abstractions;
  for (uint32_t component : components)
    abstractions.push_back(system.abstractionOf(component, ChecksError(component == watched), budget));
  return abstractions;
}

/// Returns the parallel composition of the abstractions, or null if the budget runs out.
static LtsRef productOfAbstractions(std::vector<LtsRef> abstractions, const Budget &budget) {
  if (abstractions.size() == 1)
    return abstractions.front();
  return expectedToStdOptional(composeAll("side", std::move(abstractions), budget)).value_or(nullptr);
}

/// Finds a run of the system to ERROR that projects to `word` or to a prefix of it. The caller must have shown that
/// such a run exists.
static PartsOutcome findViolationAlongWord(PartsSystem &system, const Alphabet &interface, ArrayRef<Action> word,
                                           const Budget &budget) {
  Network guided = system.network;
  guided.priority.reset();
  guided.components.push_back(
      {"word", std::make_shared<const Lts>(wordAutomaton(interface, interface.actions(), word))});
  PartsOutcome outcome = system.decidePremise(std::move(guided), /*isDeadlock=*/false, budget);
  assert(!outcome.proof && "a violating word has a run");
  if (!outcome.violation)
    return {.limit = outcome.limit};
  for (Step &step : outcome.violation->steps)
    if (step.movers.back() == system.size()) {
      step.movers.pop_back();
      step.targets.pop_back();
    }
  return outcome;
}

PartsOutcome proveByModularInvariant(const PartsSystem &system, uint32_t target, const Budget &budget) {
  ModularInvariant invariant(system, system.lts(target));
  if (!system.lts(target).isDeterministic() || !invariant.compute(budget))
    return {.limit = budget.exceeded()};
  PartsProof proof;
  proof.components = {target};
  LtsRef assumption = invariant.addPremisesTo(proof, budget);
  proof.addPremise({system.network.components[target].lts, std::move(assumption)});
  return {std::move(proof)};
}

PartsOutcome learnAssumptionOnRest(PartsSystem &system, uint32_t target, ArrayRef<uint32_t> checked,
                                   const Budget &budget) {
  std::vector<uint32_t> rest;
  for (uint32_t component = 0; component < system.size(); ++component)
    if (!is_contained(checked, component))
      rest.push_back(component);
  if (rest.empty())
    return {};
  std::vector<LtsRef> first = abstractionsOf(system, checked, target, budget),
                      covered = abstractionsOf(system, rest, std::nullopt, budget);
  LtsRef product = productOfAbstractions(first, budget);
  if (!product)
    return {.limit = budget.causeOfFailure()};

  Network second = networkOf("rest", system.network.table, covered);
  for (auto [component, number] : zip(second.components, rest))
    component.name = system.network.components[number].name;
  second.components.emplace_back();
  PartsProof proof; // The proof of the last query, which is premise 2 if learning succeeds.
  LearningOptions options;
  options.searchCovered = [&](LtsRef monitor) {
    budget.spend(20'000 + 500 * monitor->alphabet().size() + 60 * monitor->transitionCount());
    second.components.back() = {"assumption", std::move(monitor)};
    PartsSystem others(second, system.task, budget);
    PartsOutcome outcome = GrowingSubset(others, others.size() - 1).run(budget);
    SafetySearch search;
    search.limit = outcome.limit;
    if (outcome.violation)
      search.error = {std::move(*outcome.violation), std::nullopt};
    if (outcome.proof)
      others.addDeadLabelPremises(proof = std::move(*outcome.proof), budget);
    return search;
  };
  Alphabet interface = interfaceAlphabet(*product, covered);
  AssumptionResult found = learnAssumption(*product, covered, interface, options, budget);
  if (found.violation)
    return findViolationAlongWord(system, interface, *found.violation, budget);
  if (!found.assumption)
    return {.limit = found.limit};

  std::vector<uint32_t> about;
  for (uint32_t component : std::exchange(proof.components, {checked.begin(), checked.end()}))
    if (component < rest.size())
      about.push_back(rest[component]);
  proof.components.insert(about.begin(), about.end());
  first.push_back(std::make_shared<const Lts>(std::move(*found.assumption)));
  if (!about.empty())
    proof.assumptions.insert(proof.assumptions.begin(), {first.back(), system.nameOf(about)});
  proof.addPremise(std::move(first));
  return {std::move(proof)};
}

/// Returns true if the component is a pure monitor: it is deterministic, blocks nothing, and shares each of its labels
/// with another component.
static bool isPureMonitor(const PartsSystem &system, uint32_t component) {
  const Lts &lts = system.lts(component);
  return lts.isDeterministic() && lts.transitionCount() == size_t(lts.stateCount()) * lts.alphabet().size() &&
         all_of(lts.alphabet().labels(), [&](LabelId label) { return system.componentsWithLabel(label).size() > 1; });
}

/// Uses the target component as the property of the circular rule. Unless the target is a pure monitor, it also stays
/// in its side, where it stops instead of going to ERROR. The other sides can then rely on its behavior.
PartsOutcome proveByCircularRule(PartsSystem &system, uint32_t target, std::vector<std::vector<uint32_t>> sides,
                                 const Budget &budget) {
  if (isPureMonitor(system, target))
    for (std::vector<uint32_t> &side : sides)
      llvm::erase(side, target);
  erase_if(sides, [](const std::vector<uint32_t> &side) { return side.empty(); });
  std::vector<LtsRef> products;
  for (const std::vector<uint32_t> &side : sides)
    if (!products.emplace_back(productOfAbstractions(abstractionsOf(system, side, std::nullopt, budget), budget)))
      return {.limit = budget.causeOfFailure()};
  LtsRef property = system.abstractionOf(target, ChecksError::Yes, budget);
  CircularResult found = findCircularAssumptions(
      {products, *property}, {.smallest = false, .refineAlphabet = true, .improves = false}, budget);
  if (found.violation)
    return findViolationAlongWord(system, found.interface, *found.violation, budget);
  if (!found.assumptions)
    return {.limit = found.limit};

  PartsProof proof;
  proof.components = {target};
  for (auto [side, assumption] : zip(sides, *found.assumptions))
    if (assumption) {
      proof.components.insert(side.begin(), side.end());
      proof.assumptions.push_back({std::make_shared<const Lts>(*assumption), system.nameOf(side)});
    }
  proof.certificates.emplace_back([products, property, found](const Budget &limits) -> std::optional<bool> {
    std::optional<std::vector<std::vector<LtsRef>>> premises =
        plainPremises(products, property, *found.assumptions, found.reliesOn, limits);
    if (!premises)
      return std::nullopt;
    PartsProof plain;
    for (std::vector<LtsRef> &premise : *premises)
      plain.addPremise(std::move(premise));
    return plain.certify(limits);
  });
  return {std::move(proof)};
}

} // namespace tenon
