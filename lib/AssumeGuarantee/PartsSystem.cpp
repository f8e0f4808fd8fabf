//===- PartsSystem.cpp - A network that is reasoned about in parts --------===//

#include "PartsSystem.h"

#include "RuleReport.h"
#include "WorkTally.h"

#include "llvm/ADT/StringExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

static Network premiseOf(std::vector<LtsRef> parts) {
  std::shared_ptr<LabelTable> table = parts.front()->alphabet().table();
  return networkOf("premise", table, std::move(parts));
}

void PartsProof::add(PartsProof other) {
  components.merge(other.components);
  llvm::move(other.assumptions, std::back_inserter(assumptions));
  llvm::move(other.certificates, std::back_inserter(certificates));
  states = std::min<uint64_t>(states + other.states, INT64_MAX);
  transitions = std::min<uint64_t>(transitions + other.transitions, INT64_MAX);
}

void PartsProof::addPremise(std::vector<LtsRef> parts) {
  certificates.emplace_back([premise = premiseOf(std::move(parts))](const Budget &budget) {
    return certifyAbsence(premise, ReplayOutcome::Error, budget);
  });
}

std::optional<bool> PartsProof::certify(const Budget &budget) const {
  for (const auto &certificate : certificates)
    if (std::optional<bool> agrees = certificate(budget); agrees != true)
      return agrees;
  return true;
}

/// A process of one state that has these labels, and takes those of `failing` to ERROR. It blocks the others.
static LtsRef forbidding(const Alphabet &labels, ArrayRef<LabelId> failing = {}) {
  LtsBuilder builder(labels);
  builder.addState();
  for (LabelId label : failing)
    builder.addAction(Lts::initial(), *labels.find(label), ErrorState);
  return std::make_shared<const Lts>(builder.build("never"));
}

PartsSystem::PartsSystem(const Network &whole, const Task &asked, const Budget &budget)
    : network(whole), task(asked), views(size()), trusted(size()) {
  WorkTally tally(budget);
  for (uint32_t component = 0; component < size(); ++component) {
    for (LabelId label : lts(component).alphabet().labels())
      holdersOf[label].push_back(component);
    tally.add(100 + 80 * lts(component).alphabet().size() + lts(component).transitionCount());
  }
}

std::string PartsSystem::nameOf(ArrayRef<uint32_t> components) const {
  constexpr size_t Most = 4;
  ArrayRef<uint32_t> shown = components.size() > Most ? components.take_front(Most - 1) : components;
  std::string names = join(map_range(shown, [&](uint32_t c) { return StringRef(network.components[c].name); }), " || ");
  return shown == components ? names : names + " || " + std::to_string(components.size() - shown.size()) + " more";
}

/// The LTS without END, idle states and the transitions that are dropped. Unless it is watched, ERROR becomes STOP.
static LtsRef trimmed(const Lts &lts, Watched watched, function_ref<bool(const Transition &)> isDropped) {
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  bool stops = false;
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    for (const Transition &t : lts.successors(s))
      if (!isDropped(t)) {
        bool isMuted = t.target == ErrorState && watched == Watched::No;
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

LtsRef PartsSystem::view(uint32_t component, Watched watched, const Budget &budget) {
  LtsRef &known = views[component][watched == Watched::Yes];
  if (known)
    return known;
  const Lts &own = lts(component);
  budget.spend(1000 + 20 * own.transitionCount());
  return known = trimmed(own, watched, [&](const Transition &t) {
           return (t.target == ErrorState && trusted[component]) || isExcluded(own.alphabet().label(t.action));
         });
}

void PartsSystem::trust(uint32_t component) {
  trusted[component] = true;
  views[component] = {};
}

PartsOutcome PartsSystem::ask(std::vector<LtsRef> parts, bool isDeadlock, const Budget &budget) const {
  return ask(premiseOf(std::move(parts)), isDeadlock, budget);
}

PartsOutcome PartsSystem::ask(Network premise, bool isDeadlock, const Budget &budget) const {
  if (Budget::Limit limit = budget.spend(10'000 + 300 * premise.components.size()); limit != Budget::Limit::None)
    return {.limit = limit};
  auto kept = std::make_shared<const Network>(std::move(premise)); // A certificate may refer to it.
  Task asked{.aim = SafetyAim{!isDeadlock, isDeadlock}, .network = kept.get()};
  asked.certify = task.certify;
  asked.needsCertificate = task.needsCertificate;
  Finding finding = decide(asked, *task.engines, budget);
  auto &search = std::get<SafetySearch>(finding.found);
  if (std::optional<SafetySearch::Finding> &found = isDeadlock ? search.deadlock : search.error)
    return {.violation = std::move(found->trace)};
  if (finding.limit != Budget::Limit::None)
    return {.limit = finding.limit};
  PartsProof proof;
  proof.states = search.statistics.states;
  proof.transitions = search.statistics.transitions;
  proof.certificates.emplace_back([kept, isDeadlock, own = std::move(finding.certificate)](const Budget &limits) {
    return own ? own(limits)
               : certifyAbsence(*kept, isDeadlock ? ReplayOutcome::Deadlock : ReplayOutcome::Error, limits);
  });
  return {std::move(proof)};
}

//===----------------------------------------------------------------------===//
// Labels that never occur
//===----------------------------------------------------------------------===//

/// These are the strongest assumptions of one state for the circular rule. They are a least fixed point: a label is
/// possible once each of its holders has reached a state that offers it. The time is linear in the components.
void PartsSystem::findDeadLabels(const Budget &budget) {
  struct Rule {
    size_t offers = 0;
    std::vector<std::pair<uint32_t, StateId>> waiting; ///< These states are reached as soon as it is possible.
  };
  WorkTally tally(budget);
  DenseMap<LabelId, Rule> rules;
  std::vector<std::vector<bool>> isReached;
  std::vector<std::pair<uint32_t, StateId>> open;
  for (uint32_t component = 0; component < size(); ++component) {
    isReached.emplace_back(lts(component).stateCount());
    offered.emplace_back(lts(component).alphabet().size() + size_t(1));
    open.emplace_back(component, Lts::initial());
  }
  while (!open.empty()) {
    auto [component, state] = open.back();
    open.pop_back();
    if (state == ErrorState || isReached[component][state])
      continue;
    isReached[component][state] = true;
    for (const Transition &t : lts(component).successors(state)) {
      LabelId label = lts(component).alphabet().label(t.action);
      Rule &rule = rules[label];
      rule.offers += !offered[component][t.action];
      offered[component][t.action] = true;
      rule.waiting.emplace_back(component, t.target);
      if (t.action == TauAction || rule.offers == holders(label).size()) {
        append_range(open, rule.waiting);
        rule.waiting.clear();
      }
    }
    tally.add(20 + 30 * lts(component).successors(state).size());
  }
  blockers.emplace();
  for (uint32_t component = 0; component < size(); ++component)
    for (Action action : lts(component).alphabet().actions())
      if (!offered[component][action])
        blockers->try_emplace(lts(component).alphabet().label(action), component);
}

bool PartsSystem::excludeDeadLabels(const Trace &run, const Budget &budget) {
  if (!blockers)
    findDeadLabels(budget);
  if (excludes || none_of(run.steps, [&](const Step &step) { return blockers->contains(step.visibleLabel); }))
    return false;
  views.assign(size(), {});
  return excludes = true;
}

void PartsSystem::justifyExclusions(PartsProof &proof, const Budget &budget) const {
  if (!excludes)
    return;
  // Each component relies on the absence of the dead labels that it offers. Their blockers rely on others in turn.
  std::vector<uint32_t> relying(proof.components.begin(), proof.components.end());
  std::map<uint32_t, std::vector<LabelId>> guarantees;
  DenseSet<LabelId> used;
  std::vector<LabelId> labels;
  for (size_t i = 0; i < relying.size(); ++i) {
    const Lts &own = lts(relying[i]);
    budget.spend(10 * own.transitionCount());
    for (StateId s = 0; s < own.stateCount(); ++s)
      for (const Transition &t : own.successors(s)) {
        LabelId label = own.alphabet().label(t.action);
        if (!isExcluded(label) || !used.insert(label).second)
          continue;
        uint32_t blocker = offered[relying[i]][t.action] ? blockers->at(label) : relying[i];
        labels.push_back(label);
        guarantees[blocker].push_back(label);
        if (proof.components.insert(blocker).second)
          relying.push_back(blocker);
      }
  }
  std::vector<uint32_t> about;
  for (const auto &[blocker, guaranteed] : guarantees) {
    std::vector<LabelId> assumed = lts(blocker).alphabet().labels();
    erase_if(assumed, [&](LabelId label) { return !used.contains(label); });
    budget.spend(2000 + 500 * assumed.size() + 20 * lts(blocker).transitionCount());
    proof.addPremise({trimmed(lts(blocker), Watched::No, [](const Transition &) { return false; }),
                      forbidding({network.table, std::move(assumed)}, guaranteed)});
    about.push_back(blocker);
  }
  if (!about.empty())
    proof.assumptions.push_back({forbidding({network.table, std::move(labels)}), nameOf(about)});
}

} // namespace tenon
