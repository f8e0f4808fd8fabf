//===- LivenessSteps.cpp - Compiled steps for liveness searches -----------===//

#include "tenon/Lower/Finite/LivenessSteps.h"

#include "../Channels/FairQueues.h"
#include "../Components/DataTerms.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/Lower.h"

using namespace llvm;

namespace tenon {

LabelId ruleLabelWithMessage(const ProgramSystem &system, const NamedStep &named) {
  if (named.step->movers.empty() || named.step->isCut)
    return LabelTable::Tau;
  const ProgramAction &action = transitionAt(system, named.step->movers.front()).action;
  return action.communicates() ? valueLabel(*system.labels, action, named.message, named.step->delivery) : action.label;
}

VisibleStepLabel visibleLabelOfStep(const ProgramSystem &system, const NamedStep &named) {
  return visibleLabelOfStep(system, named, ruleLabelWithMessage(system, named));
}

VisibleStepLabel visibleLabelOfStep(const ProgramSystem &system, const NamedStep &named, LabelId rule) {
  LabelId name = named.step->movers.empty() || named.step->isCut
                     ? rule
                     : transitionAt(system, named.step->movers.front()).action.label;
  LabelId seen = system.visible(name);
  if (seen == LabelTable::Tau || rule == name)
    return {seen, seen};
  return {seen == name ? rule : system.labels->plain(rule), seen};
}

BitVector passiveComponents(const ProgramSystem &system, ArrayRef<SystemLeaf> leaves, const Model &model) {
  BitVector isPassive;
  for (auto [leaf, program] : zip(leaves, system.components))
    isPassive.push_back(program.isBuffer || program.isShared || isWatcher(leaf, model));
  return isPassive;
}

LivenessSteps::LivenessSteps(const ProgramSystem &programs, const SystemModel &source, const Model &model,
                             const GraphOptions &view, ReservedCapacity room, const Budget *proofs)
    : system(programs), conditionValuations{BitVector(view.observedConditions.size())},
      hasStrongFairness(source.leaves.size()), leaves(source.leaves),
      assumesThreadFairness(view.threadObservation == GraphOptions::ThreadObservation::ForFairness) {
  ExprToTermTranslator expressions(*system.terms, system.variables, systemVariableIdMapper(source));
  for (const ir::ExprRef &condition : view.observedConditions) {
    DefinedTerm term = expressions.lower(*condition);
    conditions.push_back(system.terms->andOf({term.defined, term.value}));
  }
  isPassiveComponent = passiveComponents(system, leaves, model);
  StepPlan steps = planReductions(view, proofs);
  steps.reservedCapacity = room;
  compiledSteps = std::make_shared<const CompiledSteps>(system, std::move(steps), /*stopsAtViolation=*/true);
  for (Term condition : conditions) {
    conditionTests.push_back(compiledSteps->compileCondition(condition));
    valuationTree.emplace_back(conditionTests.size() == conditions.size() ? 0 : valuationTree.size() + 2);
    valuationTree.emplace_back();
  }
}

uint32_t LivenessSteps::valuationOf(const uint64_t *state) {
  uint32_t position = 0;
  for (const auto &test : conditionTests) {
    size_t entry = position + test(state);
    if (!valuationTree[entry] && &test != &conditionTests.back()) {
      valuationTree[entry] = valuationTree.size();
      valuationTree.resize(valuationTree.size() + 2);
    } else if (!valuationTree[entry]) {
      valuationTree[entry] = conditionValuations.size();
      BitVector &holding = conditionValuations.emplace_back();
      for (const auto &each : conditionTests)
        holding.push_back(each(state));
    }
    position = *valuationTree[entry];
  }
  return position;
}

/// Returns true if another thread's steps may be enabled or disabled by this component's location or variables.
bool LivenessSteps::canBlockOthers(uint32_t component) const {
  return any_of(system.components[component].transitions, [&](const ProgramTransition &transition) {
    const ProgramAction &action = transition.action;
    return any_of(system.components, [&](const Program &other) {
      bool isServed =
          system.buffered.contains(action.label) || (action.isOperation() && action.kind == ActionKind::Write);
      return &other != &system.components[component] &&
             (binary_search(other.events, action.label) || (binary_search(other.channels, action.label) && !isServed));
    });
  });
}

static bool isWrittenByFairStep(VariableId id, const ProgramSystem &system) {
  DenseSet<LabelId> labels;
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions)
      if (!transition.action.fairnessDuties.empty() && transition.action.label != LabelTable::Tau)
        labels.insert(transition.action.label);
  return any_of(system.components, [&](const Program &program) {
    return any_of(program.transitions, [&](const ProgramTransition &t) {
      return (!t.action.fairnessDuties.empty() || labels.contains(t.action.label)) &&
             is_contained(t.action.variablesWritten(), id);
    });
  });
}

void observeWriteOnlyVariables(ProgramSystem &system) {
  BitVector decides(system.variables.size());
  for (const Program &program : system.components)
    for (const ProgramTransition &step : program.transitions)
      if ((step.action.label == LabelTable::Tau || step.mayBeBusyWaiting) &&
          step.action.blindWriteCondition != system.terms->boolean(true))
        for (const ProgramAction::Store &store : step.action.stores)
          decides.set(store.variable);
  for (const Program &program : system.components)
    for (const ProgramTransition &step : program.transitions)
      for (VariableId id : step.action.variablesRead())
        decides.reset(id);
  for (VariableId id : decides.set_bits())
    if (const ProgramVariable &variable = system.variables[id];
        variable.isShared && (variable.initial || smallDomainOf(variable)))
      system.observed.push_back(id);
}

/// Plans the reductions. They preserve all that a monitor observes, so this adds a monitor that observes the requested
/// labels and conditions.
StepPlan LivenessSteps::planReductions(const GraphOptions &view, const Budget *proofs) {
  ProgramSystem &watched = plannedSystem.emplace(system);
  if (!conditions.empty() || !view.observedLabels.empty()) {
    Program &monitor = watched.monitor.emplace().program;
    monitor.locations.emplace_back();
    for (Term condition : conditions)
      monitor.transitions.push_back({0, ProgramAction::constraint(condition), 0, {}, {}});
    for (const Program &component : system.components)
      for (LabelId rule : concat<const LabelId>(component.events, component.channels))
        if (any_of(view.observedLabels,
                   [&](LabelId label) { return system.labels->covers(system.visible(rule), label); }))
          monitor.events.push_back(system.visible(rule));
    llvm::sort(monitor.events);
  }
  // A `weak` or `strong` obligation counts only steps that change the state. So keep the variables that such
  // steps write, even if nobody reads them.
  if (any_of(leaves, [](const SystemLeaf &leaf) { return leaf.component && leaf.component->fairness.isValid(); }) &&
      assumesThreadFairness) {
    for (VariableId id = 0; const SystemLeaf &leaf : leaves)
      for (const VariableModel &variable :
           leaf.component ? ArrayRef(leaf.component->variables) : ArrayRef<VariableModel>()) {
        if (!variable.isLocal && isWrittenByFairStep(id, system))
          watched.observed.push_back(id);
        ++id;
      }
    StepPlan steps = planSteps(watched, {});
    steps.namesSteps = true;
    return steps;
  }
  if (view.threadObservation == GraphOptions::ThreadObservation::ForStuckThreads)
    observeWriteOnlyVariables(watched);
  // The search for stuck threads keeps unused variables, to see whether a call changed the called component's data.
  StepPasses passes{.resetDeadVariables = view.reductions.resetDeadVariables,
                    .dropUnused = view.reductions.dropUnused &&
                                  view.threadObservation != GraphOptions::ThreadObservation::ForStuckThreads,
                    .mergeLocal = view.reductions.mergeLocal,
                    .orderBuffers =
                        view.reductions.orderBuffers && (!assumesThreadFairness || hasOneReaderOneWriterQueue(system)),
                    .mergePrivate = view.reductions.mergePrivate,
                    .symmetry = proofs != nullptr,
                    .preservesThreadRoles = proofs != nullptr,
                    .maxListLengthInProofs = proofs ? view.reductions.maxListLengthInProofs : 0};
  StepPlan steps = proofs ? planSteps(watched, passes, *proofs) : planSteps(watched, passes);
  usesSymmetryReduction = hasSymmetry(steps);
  if (assumesThreadFairness)
    disableEagerAtSharedQueues(system, steps);
  // Disable eager steps (taken without interleaving) where they would distort fairness. The reduction forces an eager
  // component to move, but a crash or an `unfair` step must never be forced.
  bool seesThreads = view.threadObservation != GraphOptions::ThreadObservation::Ignored || view.crashesAreSpurious;
  for (uint32_t component = 0; seesThreads && component < leaves.size(); ++component)
    if (const ComponentModel *source = leaves[component].component;
        (source && (source->crash || source->unfair.isValid())) || (assumesThreadFairness && canBlockOthers(component)))
      for (StepPlan::LocationPlan &at : steps.locationPlans[component])
        at.safeTransitions.clear();
  steps.namesSteps = true;
  return steps;
}

/// Adds to `role` the `weak` and `strong` fairness obligations that a step fulfills. A component with such
/// statements loses its default thread fairness, so its unmarked steps are never forced.
void LivenessSteps::addFairnessObligations(const NamedStep &named, ThreadRoles::Role &role) const {
  BitVector served;
  const std::string *values = named.fairnessDutyKeys.data();
  for (auto mover : named.step->movers) {
    const ProgramTransition &transition = transitionAt(system, mover);
    if (!transition.hasOwnFairness)
      continue;
    role.movingThreads.reset(mover.first);
    role.enabledThreads.reset(mover.first);
    if (transition.action.fairnessDuties.empty() || !named.changesState) {
      role.enabledThreads.reset();
      continue;
    }
    for (const FairnessDuty &duty : transition.action.fairnessDuties) {
      auto [entry, isNew] = bitOfFairnessObligation.try_emplace(
          {mover.first, duty.statementLocation.getPointer(), *values++}, hasStrongFairness.size());
      if (isNew)
        hasStrongFairness.push_back(duty.isStrong);
      served.resize(hasStrongFairness.size());
      served.set(entry->second);
    }
  }
  role.movingThreads |= served;
  if (!role.isUnfair)
    role.enabledThreads |= served;
  role.isUnfair = role.enabledThreads.none();
}

ThreadRoles::Role threadRolesIgnoringFairness(const NamedStep &named, const ProgramSystem &system,
                                              ArrayRef<SystemLeaf> leaves, const BitVector &isPassive) {
  const SystemStep &step = *named.step;
  BitVector nobody(leaves.size());
  ThreadRoles::Role role{nobody, nobody, nobody};
  ArrayRef<std::pair<uint32_t, uint32_t>> movers = step.movers;
  role.isPrunedByBound = step.isCut;
  role.isCrash = any_of(movers, [&](auto mover) {
    const ComponentModel *source = leaves[mover.first].component;
    return source && source->crash && transitionAt(system, mover).range.Start == source->crash->range.Start;
  });
  if (movers.empty() || role.isCrash)
    return role;
  role.isSpurious = transitionAt(system, movers.front()).isSpuriousWakeup;
  const ProgramAction &first = transitionAt(system, movers.front()).action;
  bool writes = named.isBlindSharedWrite || (named.changesSharedOrReader && storesShared(first, system.variables));
  bool onlyReads = false, isQuiet = false;
  for (auto mover : movers) {
    const ProgramTransition &transition = transitionAt(system, mover);
    const ProgramAction &action = transition.action;
    isQuiet |= transition.mayBeBusyWaiting;
    // A step that the `bound` cuts leaves the state unchanged, so assume that its stores would have changed it.
    writes |= transition.mayBeBusyWaiting && (named.changesSharedOrReader || step.isCut) &&
              storesShared(action, system.variables);
    if (action.kind == ActionKind::Read && action.isOperation())
      onlyReads = mover != movers.front() &&
                  (action.stores.empty() || (!action.sentValues.empty() && !named.changesSharedOrReader));
    else if (!transition.onlyPassesValue && !isPassive[mover.first])
      role.movingThreads.set(mover.first);
  }
  // If only passive components (buffers, shared memory, properties) take part, the environment drives the step. Treat
  // the first of them as the moving thread.
  if (role.movingThreads.none())
    role.movingThreads.set(movers.front().first);
  role.enabledThreads = role.movingThreads;
  if ((first.label != LabelTable::Tau && !(isQuiet && role.movingThreads.count() == 1)) || writes)
    role.progressingThreads = role.movingThreads;
  if (onlyReads && !writes)
    role.progressingThreads.reset(movers.front().first);
  return role;
}

ThreadRoles::Role LivenessSteps::threadRolesOf(const NamedStep &named) const {
  ThreadRoles::Role role = threadRolesIgnoringFairness(named, system, leaves, isPassiveComponent);
  if (named.step->movers.empty() || role.isCrash)
    return role;
  if (named.isEager)
    role.enabledThreads.set();
  if (!assumesThreadFairness)
    return role;
  for (auto mover : named.step->movers)
    if (transitionAt(system, mover).isUnfair) {
      role.isUnfair = true;
      role.enabledThreads.reset();
      role.movingThreads.reset(mover.first);
      role.progressingThreads.reset(mover.first);
    }
  addFairnessObligations(named, role);
  return role;
}

} // namespace tenon
