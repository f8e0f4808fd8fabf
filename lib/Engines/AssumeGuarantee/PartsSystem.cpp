//===- PartsSystem.cpp - A network under compositional analysis -----------===//

#include "PartsSystem.h"

#include "ModularInvariant.h"
#include "RuleReport.h"

#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static Network premiseNetworkOf(std::vector<LtsRef> parts) {
  std::shared_ptr<LabelTable> table = parts.front()->alphabet().table();
  return networkOf("premise", table, std::move(parts));
}

void PartsProof::merge(PartsProof other) {
  components.merge(other.components);
  llvm::move(other.assumptions, std::back_inserter(assumptions));
  llvm::move(other.certificates, std::back_inserter(certificates));
}

void PartsProof::addPremise(std::vector<LtsRef> parts) {
  certificates.emplace_back([premise = premiseNetworkOf(std::move(parts))](const Budget &budget) {
    return certifyAbsence(premise, ReplayOutcome::Error, budget);
  });
}

std::optional<bool> PartsProof::certify(const Budget &budget) const {
  for (const auto &certificate : certificates)
    if (std::optional<bool> agrees = certificate(budget); agrees != true)
      return agrees;
  return true;
}

PartsSystem::PartsSystem(const Network &whole, const Task &asked, const Budget &budget)
    : network(whole), task(asked), abstractionCache(size()), provedErrorFree(size()) {
  WorkMeter meter(budget);
  for (uint32_t component = 0; component < size(); ++component) {
    for (LabelId label : lts(component).alphabet().labels())
      componentsByLabel[label].push_back(component);
    meter.spend(100 + 80 * lts(component).alphabet().size() + lts(component).transitionCount());
  }
}

std::string PartsSystem::nameOf(ArrayRef<uint32_t> components) const {
  constexpr size_t Most = 4;
  ArrayRef<uint32_t> shown = components.size() > Most ? components.take_front(Most - 1) : components;
  std::string names = join(map_range(shown, [&](uint32_t c) { return StringRef(network.components[c].name); }), " || ");
  return shown == components ? names : names + " || " + std::to_string(components.size() - shown.size()) + " more";
}

LtsRef trimForPremise(const Lts &lts, ChecksError watched, const Budget &budget,
                      function_ref<bool(const Transition &)> isDropped) {
  budget.spend(1000 + 20 * lts.transitionCount());
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  bool stops = false;
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    for (const Transition &t : lts.successors(s))
      if (!isDropped || !isDropped(t)) {
        bool isMuted = t.target == ErrorState && watched == ChecksError::No;
        transitions.push_back({t.action, isMuted ? lts.stateCount() : t.target});
        stops |= isMuted;
      }
    rowStart.push_back(transitions.size());
  }
  if (stops)
    rowStart.push_back(transitions.size());
  return std::make_shared<const Lts>(LtsBuilder::fromRows(lts.name(), lts.alphabet(), std::move(rowStart),
                                                          std::move(transitions), std::nullopt, LtsBuilder::Keep::All));
}

LtsRef PartsSystem::abstractionOf(uint32_t component, ChecksError watched, const Budget &budget) {
  LtsRef &known = abstractionCache[component][watched == ChecksError::Yes];
  if (known)
    return known;
  const Lts &own = lts(component);
  return known = trimForPremise(own, watched, budget, [&](const Transition &t) {
           return (t.target == ErrorState && provedErrorFree[component]) ||
                  isLabelExcluded(own.alphabet().label(t.action));
         });
}

void PartsSystem::markErrorFree(uint32_t component) {
  provedErrorFree[component] = true;
  abstractionCache[component] = {};
}

PartsOutcome PartsSystem::decidePremise(std::vector<LtsRef> parts, bool isDeadlock, const Budget &budget) {
  return decidePremise(premiseNetworkOf(std::move(parts)), isDeadlock, budget);
}

PartsOutcome PartsSystem::decidePremise(Network premise, bool isDeadlock, const Budget &budget) {
  if (Budget::Limit limit = budget.spend(10'000 + 300 * premise.components.size()); limit != Budget::Limit::None)
    return {.limit = limit};
  // Shared, because a certificate may refer to the network.
  auto kept = std::make_shared<const Network>(std::move(premise));
  Task asked{.aim = SafetyAim{!isDeadlock, isDeadlock}, .network = kept.get(), .certification = task.certification};
  Finding finding = decide(asked, *task.engines, budget);
  if (internalError.empty())
    internalError = finding.reason; // decide() gives a reason only after an internal error.
  auto &search = std::get<SafetySearch>(finding.result);
  if (finding.verdict() != Verdict::Unknown) {
    statistics.states = std::min<uint64_t>(statistics.states + search.statistics.states, INT64_MAX);
    statistics.transitions = std::min<uint64_t>(statistics.transitions + search.statistics.transitions, INT64_MAX);
  }
  if (std::optional<SafetySearch::Finding> &found = isDeadlock ? search.deadlock : search.error)
    return {.violation = std::move(found->trace)};
  if (finding.limit != Budget::Limit::None)
    return {.limit = finding.limit};
  PartsProof proof;
  proof.certificates.emplace_back([kept, isDeadlock, own = std::move(finding.certificate)](const Budget &limits) {
    return own ? own(limits)
               : certifyAbsence(*kept, isDeadlock ? ReplayOutcome::Deadlock : ReplayOutcome::Error, limits);
  });
  return {std::move(proof)};
}

//===----------------------------------------------------------------------===//
// Labels that never occur
//===----------------------------------------------------------------------===//

bool PartsSystem::isLabelExcluded(LabelId label) const {
  return excludesDeadLabels && singleModeInvariant->forbids(Lts::initial(), label);
}

bool PartsSystem::excludeDeadLabels(const Trace &run, const Budget &budget) {
  if (!singleModeInvariant) {
    auto invariant = std::make_shared<ModularInvariant>(*this, trivialModeAutomaton);
    if (!invariant->compute(budget))
      return false;
    singleModeInvariant = std::move(invariant);
  }
  auto isDead = [&](const Step &step) { return singleModeInvariant->forbids(Lts::initial(), step.visibleLabel); };
  if (excludesDeadLabels || none_of(run.steps, isDead))
    return false;
  abstractionCache.assign(size(), {});
  return excludesDeadLabels = true;
}

void PartsSystem::addDeadLabelPremises(PartsProof &proof, const Budget &budget) const {
  if (excludesDeadLabels)
    singleModeInvariant->addPremisesTo(proof, budget);
}

} // namespace tenon
