//===- BoundedActions.cpp - Actions that are meant to cease ---------------===//

#include "BoundedActions.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static std::optional<Lts> exploreInIsolation(const Program &program, Lowering &lowering) {
  Budget limits;
  limits.inherit(lowering.theBudget());
  limits.onProgress = [&](const SearchProgress &progress) {
    if (progress.transitions > tuning::MaxFiniteActionTransitions)
      limits.cancel();
  };
  return expectedToStdOptional(lowerToLts(program, lowering.theModel().labels, limits));
}

/// Returns the labels on cycles, or nullopt if a terminal SCC has a state that is neither idle nor END.
static std::optional<DenseSet<LabelId>> labelsOnCyclesIfCanIdle(const Lts &lts) {
  Components cycles = findComponents(lts.stateCount(), [&](uint32_t state, size_t i) -> std::optional<uint32_t> {
    ArrayRef<Transition> steps = lts.successors(state);
    if (i >= steps.size())
      return std::nullopt;
    return steps[i].target == ErrorState ? state : steps[i].target;
  });
  DenseSet<LabelId> recurring;
  std::vector<bool> canLeave(cycles.count());
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &step : lts.successors(state))
      if (step.target == ErrorState || cycles.componentOfNode[step.target] != cycles.componentOfNode[state])
        canLeave[cycles.componentOfNode[state]] = true;
      else if (step.action != TauAction)
        recurring.insert(lts.alphabet().label(step.action));
  for (StateId state = 0; state < lts.stateCount(); ++state)
    if (!canLeave[cycles.componentOfNode[state]] && !lts.mayRest(state))
      return std::nullopt;
  return recurring;
}

static DenseSet<LabelId> finitelyOccurringActionsOf(const ComponentModel &component, Lowering &lowering) {
  TermContext terms;
  Program program = lowerComponent(component, lowering.theModel(), terms);
  if (expandBinders(
          program, program.variables, terms, lowering.theBudget(),
          {.maxCopies = tuning::MaxFiniteActionStepCopies, .maxInstances = 16 * tuning::MaxFiniteActionStepCopies}))
    return {};
  program = withOpenAccesses(std::move(program), *lowering.theModel().labels, terms);
  if (findInfiniteVariable(program.variables) ||
      none_of(program.locations, [](const ProgramLocation &location) { return location.idle; }))
    return {};
  std::optional<Lts> lts = exploreInIsolation(program, lowering);
  std::optional<DenseSet<LabelId>> recurring = lts ? labelsOnCyclesIfCanIdle(*lts) : std::nullopt;
  if (!recurring)
    return {};
  DenseSet<LabelId> done = transitionLabelsOf(*lts, /*isProperty=*/false), bounded;
  // Also add the untagged form of each label, because lowering turns an action that accesses shared variables into a
  // call.
  for (DenseSet<LabelId> *labels : {&done, &*recurring})
    for (LabelId label : DenseSet<LabelId>(*labels))
      labels->insert(lowering.theModel().labels->plain(label));
  // If the component has an action that recurs, then an action that never occurs is probably a bug. So do not count
  // such an action as finitely occurring.
  bool staysActive = any_of(component.alphabet, [&](LabelId label) { return recurring->contains(label); });
  for (LabelId label : component.alphabet)
    if (!recurring->contains(label) && (done.contains(label) || !staysActive))
      bounded.insert(label);
  return bounded;
}

DenseSet<LabelId> finitelyOccurringActions(const SystemModel &system, Lowering &lowering) {
  DenseSet<LabelId> all;
  DenseMap<const ComponentModel *, DenseSet<LabelId>> known;
  for (const SystemLeaf &leaf : system.leaves) {
    if (!leaf.component || leaf.component->alphabet.empty() || leaf.component->isBuffer)
      continue;
    auto [own, isNew] = known.try_emplace(leaf.component);
    if (isNew)
      own->second = finitelyOccurringActionsOf(*leaf.component, lowering);
    // Relabelling can give a finitely occurring action the same label as one that recurs.
    DenseSet<LabelId> bounded, others;
    for (LabelId label : leaf.component->alphabet)
      for (LabelId image : labelsInSystem(label, leaf, *lowering.theModel().labels))
        (own->second.contains(label) ? bounded : others).insert(image);
    for (LabelId label : bounded)
      if (!others.contains(label))
        all.insert(label);
  }
  return all;
}

} // namespace tenon
