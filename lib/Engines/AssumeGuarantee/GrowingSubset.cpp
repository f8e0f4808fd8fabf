//===- GrowingSubset.cpp - Localization reduction -------------------------===//

#include "GrowingSubset.h"

#include "PartialRun.h"
#include "Projection.h"

#include "tenon/Core/Search/Interpreter.h"

#include "llvm/ADT/Sequence.h"

#include <map>

using namespace llvm;

namespace tenon {

/// Returns true if every state of the component has a step that synchronizes with no other component.
static bool alwaysHasLocalStep(const PartsSystem &system, uint32_t component) {
  const Lts &lts = system.lts(component);
  return all_of(seq(lts.stateCount()), [&](StateId s) {
    return any_of(lts.successors(s), [&](const Transition &t) {
      return t.action == TauAction || system.componentsWithLabel(lts.alphabet().label(t.action)).size() == 1;
    });
  });
}

GrowingSubset::GrowingSubset(PartsSystem &whole, std::optional<uint32_t> failing)
    : system(whole), targetComponent(failing), isInSubset(whole.size()) {
  for (uint32_t component = 0; component < system.size() && subsetMembers.empty(); ++component)
    if (targetComponent ? component == targetComponent : alwaysHasLocalStep(system, component))
      addComponent(component);
}

void GrowingSubset::addComponent(uint32_t component) {
  if (isInSubset[component])
    return;
  isInSubset[component] = true;
  subsetMembers.push_back(component);
  memberAutomata.emplace_back();
  for (LabelId label : system.lts(component).alphabet().labels())
    ++membersPerLabel[label];
}

/// Adds components to the subset. When one is the third instance of a process, also adds all other instances that share
/// a label with the subset. Two instances often suffice for a proof; otherwise all are usually needed, and each would
/// cost an iteration.
void GrowingSubset::addWithSimilarInstances(ArrayRef<uint32_t> components) {
  auto kindOf = [&](uint32_t component) {
    StringRef name = system.network.components[component].name;
    return std::pair(name.substr(name.rfind(':') + 1).split('(').first, system.lts(component).stateCount());
  };
  std::vector<uint32_t> replicas;
  for (uint32_t component : components) {
    auto isAlike = [&, kind = kindOf(component)](uint32_t other) { return kindOf(other) == kind; };
    if (count_if(subsetMembers, isAlike) < 2)
      continue;
    for (uint32_t other = 0; other < system.size(); ++other)
      if (!isInSubset[other] && isAlike(other) &&
          any_of(system.lts(other).alphabet().labels(), [&](LabelId label) { return membersPerLabel.contains(label); }))
        replicas.push_back(other);
  }
  for (uint32_t component : components)
    addComponent(component);
  for (uint32_t component : replicas)
    addComponent(component);
}

//===----------------------------------------------------------------------===//
// Premises
//===----------------------------------------------------------------------===//

/// Replaces a member by its minimal projection onto the labels that it shares with other members, if that is smaller.
/// Its other steps are invisible to the subset, and their intermediate states would multiply in the product.
void GrowingSubset::reduceMember(size_t member, ChecksError watched, const Budget &budget) {
  MemberAutomata &part = memberAutomata[member];
  LtsRef source = system.abstractionOf(subsetMembers[member], watched, budget);
  std::vector<LabelId> shown = source->alphabet().labels();
  budget.spend(200 + 20 * shown.size());
  erase_if(shown, [&](LabelId label) { return membersPerLabel.lookup(label) < 2; });
  if (part.unreduced == source && part.sharedLabelCount == shown.size())
    return;
  part = {source, source, shown.size(), part.isProjectionTooCostly};
  if (part.isProjectionTooCostly || (shown.size() == source->alphabet().size() && !source->hasTau()))
    return;
  std::optional<Lts> projected = projectedLts(*source, {system.network.table, std::move(shown)},
                                              (1 << 16) + 4 * source->transitionCount(), budget);
  if (projected && projected->stateCount() < source->stateCount())
    part.reduced = std::make_shared<const Lts>(std::move(*projected));
  else
    part.isProjectionTooCostly = !projected && subsetMembers.size() > 1;
}

/// Returns a monitor that goes to ERROR on any step that the projection lacks, and blocks the steps that take the
/// projection to ERROR.
static LtsRef monitorOfProjection(const Lts &projection) {
  LtsBuilder builder(projection.alphabet());
  builder.reserveStates(projection.stateCount());
  for (StateId s = 0; s < projection.stateCount(); ++s)
    for (Action action : projection.alphabet().actions())
      if (ArrayRef<Transition> next = projection.successors(s, action); next.empty())
        builder.addAction(s, action, ErrorState);
      else if (next.front().target != ErrorState)
        builder.addAction(s, action, next.front().target);
  return std::make_shared<const Lts>(builder.build(projection.name()));
}

PartsOutcome GrowingSubset::checkErrors(ArrayRef<uint32_t> watched, bool mayBeWhole, const Budget &budget) {
  std::vector<LtsRef> premise;
  for (auto [member, component] : enumerate(subsetMembers)) {
    reduceMember(member, ChecksError(is_contained(watched, component)), budget);
    premise.push_back(memberAutomata[member].reduced);
  }
  auto isReduced = [](const MemberAutomata &part) { return part.reduced != part.unreduced; };
  if (!mayBeWhole && subsetMembers.size() == system.size() && none_of(memberAutomata, isReduced))
    return {.limit = budget.exceeded()};
  PartsOutcome outcome = system.decidePremise(std::move(premise), /*isDeadlock=*/false, budget);
  if (!outcome.proof)
    return outcome;
  outcome.proof->components.insert(subsetMembers.begin(), subsetMembers.end());
  for (const MemberAutomata &part : memberAutomata)
    if (system.task.wantsCertification() && isReduced(part))
      outcome.proof->addPremise({part.unreduced, monitorOfProjection(*part.reduced)});
  return outcome;
}

/// Checks whether the subset can reach a state where it cannot move on its own. An extra process enables all labels
/// shared with outside components until it silently stops, which turns exactly those states into deadlocks.
PartsOutcome GrowingSubset::checkDeadlock(bool mayBeWhole, const Budget &budget) {
  if (!mayBeWhole && subsetMembers.size() == system.size())
    return {};
  std::vector<LtsRef> premise;
  LtsBuilder outside(system.network.table);
  outside.reserveStates(2);
  outside.add(0, LabelTable::Tau, 1);
  for (uint32_t component : subsetMembers)
    premise.push_back(system.abstractionOf(component, ChecksError::Yes, budget));
  for (auto [label, count] : membersPerLabel)
    if (count < system.componentsWithLabel(label).size())
      outside.add(0, label, 0);
  premise.push_back(std::make_shared<const Lts>(outside.build("outside")));
  budget.spend(20 * membersPerLabel.size() + 600 * premise.back()->alphabet().size());
  PartsOutcome outcome = system.decidePremise(std::move(premise), /*isDeadlock=*/true, budget);
  if (outcome.proof)
    outcome.proof->components.insert(subsetMembers.begin(), subsetMembers.end());
  return outcome;
}

//===----------------------------------------------------------------------===//
// Counterexamples
//===----------------------------------------------------------------------===//

/// Converts a trace of a premise to the system's component numbers, and drops the moves of components that are not
/// `members`.
static Trace withSystemComponentIndices(Trace trace, ArrayRef<uint32_t> members) {
  for (Step &step : trace.steps) {
    std::map<uint32_t, StateId> moves;
    for (auto [mover, state] : zip(step.movers, step.targets))
      if (mover < members.size())
        moves[members[mover]] = state;
    step.movers = to_vector<2>(make_first_range(moves));
    step.targets = to_vector<2>(make_second_range(moves));
  }
  erase_if(trace.steps, [](const Step &step) { return step.movers.empty(); });
  return trace;
}

/// Analyzes a counterexample of the subset. Returns the final outcome if there is one; otherwise refines the
/// abstraction and returns nullopt.
std::optional<PartsOutcome> GrowingSubset::refine(Trace trace, const Budget &budget) {
  // A run to ERROR comes from the members' projections, so keep only its steps with labels that several members share.
  // A run to a deadlock comes from the unreduced members, so keep its states too.
  DenseSet<LabelId> fixedLabels;
  for (auto [label, count] : membersPerLabel)
    if (!targetComponent || count > 1)
      fixedLabels.insert(label);
  if (targetComponent) {
    erase_if(trace.steps, [&](const Step &step) { return !fixedLabels.contains(step.visibleLabel); });
    for (Step &step : trace.steps)
      step = {LabelTable::Tau, step.visibleLabel, {}};
  } else {
    trace = withSystemComponentIndices(std::move(trace), subsetMembers);
  }
  budget.spend(30 * membersPerLabel.size() + 100 * trace.size() + 50 * system.size());
  PartialRun run(system, std::move(trace), std::move(fixedLabels), targetComponent.has_value(), budget);
  for (uint32_t member : targetComponent ? members() : ArrayRef<uint32_t>()) {
    [[maybe_unused]] bool follows = run.extendToComponent(member, member == targetComponent);
    assert((follows || run.reachedLimit() != Budget::Limit::None) && "a member can do the words of its projection");
  }

  // One refuting component is often enough, but add more as the subset grows, to keep the number of iterations small.
  std::vector<uint32_t> wanted = run.refutingComponents(isInSubset);
  wanted.resize(std::min(wanted.size(), 1 + subsetMembers.size() / 4));
  bool isRefused = !wanted.empty();
  if (!isRefused && run.reachedLimit() == Budget::Limit::None)
    wanted = run.extendToInvolvedComponents(isInSubset);
  if (run.reachedLimit() != Budget::Limit::None)
    return PartsOutcome{.limit = run.reachedLimit()};
  if (wanted.empty())
    return targetComponent ? PartsOutcome{.violation = run.trace()} : addParticipantsOfEnabledStep(run.trace(), budget);
  if (isRefused || !system.excludeDeadLabels(run.trace(), budget))
    addWithSimilarInstances(wanted);
  return std::nullopt;
}

/// Given a real `run` of the system after which the subset is stuck, adds the participants of a step that is still
/// enabled. Prefers a step that involves the subset and few other components. If no step is enabled, returns the
/// outcome.
std::optional<PartsOutcome> GrowingSubset::addParticipantsOfEnabledStep(const Trace &run, const Budget &budget) {
  Configuration states(system.size(), Lts::initial());
  for (const Step &step : run.steps)
    for (auto [mover, state] : zip(step.movers, step.targets))
      states[mover] = state;
  DenseMap<LabelId, size_t> offers;
  std::optional<std::tuple<bool, size_t, size_t>> least;
  SmallVector<uint32_t, 2> movers;
  WorkMeter meter(budget);
  for (uint32_t component = 0; component < system.size(); ++component) {
    const Lts &lts = system.lts(component);
    ArrayRef<Transition> row = lts.successors(states[component]);
    meter.spend(20 + 60 * row.size());
    for (size_t i = 0; i < row.size(); ++i) {
      LabelId label = lts.alphabet().label(row[i].action);
      ArrayRef<uint32_t> componentsWithLabel =
          label == LabelTable::Tau ? ArrayRef(component) : system.componentsWithLabel(label);
      if (label != LabelTable::Tau &&
          ((i > 0 && row[i - 1].action == row[i].action) || ++offers[label] < componentsWithLabel.size()))
        continue;
      size_t known = membersPerLabel.lookup(label);
      std::tuple cost(known == 0, componentsWithLabel.size() - known, system.size() - known);
      if (!least || cost < *least) {
        least = cost;
        movers.assign(componentsWithLabel.begin(), componentsWithLabel.end());
      }
    }
  }
  assert((!least || !all_of(movers, [&](uint32_t mover) { return isInSubset[mover]; })) && "the subset cannot move");
  for (uint32_t mover : movers)
    addComponent(mover);
  if (least)
    return std::nullopt;
  RestRule rule = system.network.restRule();
  if (rule.mayRest([&](size_t leaf) { return rule.statusOf(leaf, system.lts(leaf), states[leaf]); }))
    return PartsOutcome();
  return PartsOutcome{.violation = run};
}

PartsOutcome GrowingSubset::run(const Budget &budget, bool mayBeWhole) {
  while (true) {
    if (onIteration)
      onIteration();
    PartsOutcome outcome =
        targetComponent ? checkErrors(*targetComponent, mayBeWhole, budget) : checkDeadlock(mayBeWhole, budget);
    if (!outcome.violation)
      return outcome;
    if (std::optional<PartsOutcome> end = refine(std::move(*outcome.violation), budget))
      return std::move(*end);
  }
}

PartsProof GrowingSubset::proveOtherMembersErrorFree(const Budget &budget) {
  std::vector<uint32_t> watched = subsetMembers;
  erase_if(watched,
           [&](uint32_t member) { return system.isProvedErrorFree(member) || !system.lts(member).hasError(); });
  while (!watched.empty()) {
    PartsOutcome outcome = checkErrors(watched, /*mayBeWhole=*/true, budget);
    if (outcome.proof) {
      for (uint32_t member : watched)
        system.markErrorFree(member);
      return std::move(*outcome.proof);
    }
    if (!outcome.violation)
      break;
    const Step &last = outcome.violation->steps.back();
    for (auto [mover, state] : zip(last.movers, last.targets))
      if (state == ErrorState)
        llvm::erase(watched, subsetMembers[mover]);
  }
  return {};
}

} // namespace tenon
