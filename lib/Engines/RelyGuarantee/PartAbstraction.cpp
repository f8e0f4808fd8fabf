//===- PartAbstraction.cpp - Abstracts a thread by its contract -----------===//

#include "PartAbstraction.h"

using namespace llvm;

namespace tenon::rely {

/// Returns the reached states of a part's premise, with its local variables quantified away except for `kept`.
static Bdd projectedReachedStates(const Premise &part, ArrayRef<const BddScalar *> kept, bool isOnlyAtEnd = false) {
  Bdd states, dropped = bitCubeOf(scalarsWithout(part.symbolicSystem.privateScalars, kept), Before);
  for (const auto &[controlState, node] : part.exploration.controlStates())
    if (!node.reachedStates.isFalse() &&
        (!isOnlyAtEnd || part.loweredSubject.programs.components.front().locations[controlState.locations.front()].end))
      states |= node.reachedStates.andExists(dropped);
  return states;
}

namespace {
/// The encodings of an instance's tracked local variables (Subject::trackedVariables), in its own premise and in the
/// enclosing one.
struct TrackedScalars {
  TrackedScalars(const Premise &around, uint32_t copy) {
    for (auto [leaf, id] : around.subject.trackedVariables)
      if (leaf == around.loweredSubject.copies[copy].leaves.front()) {
        append_range(inOwnPremise, around.partOf(copy).premise->symbolicSystem.scalarsOf(id));
        append_range(inEnclosingPremise,
                     around.symbolicSystem.scalarsOf(around.loweredSubject.firstVariableOfLeaf[leaf] + id));
      }
  }
  BddScalarList inOwnPremise, inEnclosingPremise;
};
} // namespace

/// Returns the possible states of a copy: which mutexes it holds, and the values of its own variables that are tracked
/// or read by clauses.
static Bdd possibleStatesOf(const Premise &outer, uint32_t copy) {
  const Premise &part = *outer.partOf(copy).premise;
  const PremiseConditions &clauses = part.conditions;
  BddScalarList read = TrackedScalars(outer, copy).inOwnPremise;
  if (!clauses.clausesReadLocalVariables && read.empty())
    return part.symbolicSystem.mutexes.holdsNone(MutexHolder::Subject,
                                                 part.symbolicSystem.writtenScalars.getArrayRef());
  for (const Condition &clause : concat<const Condition>(clauses.assumptions, clauses.guarantees))
    for (VariableId id : clause.readVariables)
      append_range(read, part.symbolicSystem.scalarsOf(id));
  return projectedReachedStates(part, read);
}

static Bdd translateToEnclosingPremise(MutexHolder holder, Bdd steps, const Premise &outer, uint32_t copy) {
  const SymbolicSystem &inner = outer.partOf(copy).premise->symbolicSystem;
  const BddScalarList &held = inner.mutexes.heldFlagsOf(MutexHolder::Subject);
  TrackedScalars tracked(outer, copy);
  steps =
      steps.andExists(bitCubeOf(scalarsWithout(inner.privateScalars, tracked.inOwnPremise)) & bitCubeOf(held, After));
  for (TimeFrame frame : {Before, After})
    steps = substituteScalars(steps, tracked.inOwnPremise, tracked.inEnclosingPremise, frame);
  return substituteScalars(steps, held, inner.mutexes.heldFlagsOf(holder)) &
         outer.symbolicSystem.mutexes.hasConsistentHeldFlags(holder);
}

/// Returns the steps that an instance's guarantees allow between `possible` states. To keep the BDD small, `possible`
/// is first simplified with the guaranteed invariants as the care set, since it usually says little more than they do.
static CopySteps guaranteedStepsOf(const Premise &outer, uint32_t copy, const Bdd &possible) {
  const Premise &part = *outer.partOf(copy).premise;
  const SymbolicSystem &inner = part.symbolicSystem, &around = outer.symbolicSystem;
  BddScalarList unseen = scalarsWithout(inner.allScalars, inner.sharedScalars);
  if (TrackedScalars tracked(outer, copy); tracked.inOwnPremise == tracked.inEnclosingPremise)
    unseen = scalarsWithout(unseen, tracked.inOwnPremise);
  CopySteps copySteps{{}, {inner.sharedValuesWellFormed}};
  Bdd steps = allUnchanged(scalarsWithout(inner.sharedScalars, inner.writtenScalars.getArrayRef())) &
              inner.mutexes.updatesHeldFlags(MutexHolder::Subject) &
              inner.mutexes.unlocksOnlyHeld(MutexHolder::Subject);
  for (const Condition &guarantee : part.conditions.guarantees)
    if (guarantee.isInvariant && guarantee.allowedSteps.andExists(bitCubeOf(unseen)) == guarantee.allowedSteps)
      copySteps.invariants.push_back(guarantee.allowedSteps);
    else
      steps &= guarantee.allowedSteps;
  Bdd more = possible.restrictTo(conjunctionOf(copySteps.invariants).movedToFrame(Before));
  steps = steps & more & more.movedToFrame(After);
  BddScalarList untouched = scalarsWithout(scalarsWithout(around.allScalars, inner.sharedScalars),
                                           around.mutexes.heldFlagsOf(MutexHolder::Subject));
  untouched = scalarsWithout(untouched, TrackedScalars(outer, copy).inEnclosingPremise);
  copySteps.relation = translateToEnclosingPremise(MutexHolder::SteppingCopy, steps, outer, copy) &
                       allUnchanged(untouched) & around.mutexes.updatesHeldFlags(MutexHolder::Subject);
  return copySteps;
}

/// Returns the steps of other threads that may violate an assumption of `copy` while it is in one of the `possible`
/// states. The result depends on `possible` as little as it can, so that an invariant gives the same BDD for all
/// instances.
static Bdd stepsViolatingAssumption(const Premise &outer, uint32_t copy, const Bdd &possible,
                                    const Condition &assumption) {
  const SymbolicSystem &inner = outer.partOf(copy).premise->symbolicSystem;
  BddScalarList hidden =
      scalarsWithout(scalarsWithout(inner.allScalars, inner.sharedScalars), TrackedScalars(outer, copy).inOwnPremise);
  Bdd steps = ~assumption.allowedSteps;
  if (steps.andExists(bitCubeOf(hidden)) != steps)
    steps &= allUnchanged(hidden) & possible.restrictTo(possible.andExists(bitCubeOf(hidden, Before)));
  // A clause with `old` does not apply to steps that change nothing.
  if (assumption.allowedStates.isTrue() && possible.intersects(steps & allUnchanged(inner.allScalars)))
    steps = steps.without(allUnchanged(inner.sharedScalars));
  return translateToEnclosingPremise(MutexHolder::AssumingCopy, steps, outer, copy)
      .andExists(bitCubeOf(outer.symbolicSystem.mutexes.heldFlagsOf(MutexHolder::AssumingCopy), Before));
}

/// Returns the condition that another instance, which takes a step, holds no mutex that `copy` must hold according to
/// the shared and tracked variables.
static Bdd noMutexConflictWith(const Premise &outer, uint32_t copy, const Bdd &possible) {
  const Premise &part = *outer.partOf(copy).premise;
  const Mutexes &mutexes = outer.symbolicSystem.mutexes;
  if (part.symbolicSystem.mutexes.heldFlagsOf(MutexHolder::Subject).empty())
    return Bdd::constant(true);
  Bdd spared = translateToEnclosingPremise(MutexHolder::AssumingCopy, possible, outer, copy)
                   .andExists(bitCubeOf(mutexes.heldFlagsOf(MutexHolder::AssumingCopy), Before));
  return spared.restrictTo(spared.andExists(bitCubeOf(mutexes.heldFlagsOf(MutexHolder::SteppingCopy), Before)));
}

CopySteps copyStepsOf(const Premise &outer, uint32_t copy) {
  Bdd possible = possibleStatesOf(outer, copy);
  CopySteps copySteps = guaranteedStepsOf(outer, copy, possible);
  copySteps.noMutexConflict = noMutexConflictWith(outer, copy, possible);
  for (const Condition &assumption : outer.partOf(copy).premise->conditions.assumptions)
    if (!assumption.isAssumedUnchecked)
      copySteps.assumptionViolations[assumption.name] |= stepsViolatingAssumption(outer, copy, possible, assumption);
  return copySteps;
}

Bdd startStatesViolating(const Premise &part, ArrayRef<Condition> assumptions) {
  const SymbolicSystem &inner = part.symbolicSystem;
  BddScalarList hidden = scalarsWithout(scalarsWithout(inner.allScalars, inner.sharedScalars), inner.argumentScalars);
  return part.initialLocalValues.andExists(bitCubeOf(hidden, Before), ~statesSatisfyingAll(assumptions));
}

Bdd finalStatesOf(const Premise &outer, uint32_t copy) {
  const Premise &part = *outer.partOf(copy).premise;
  TrackedScalars tracked(outer, copy);
  return substituteScalars(projectedReachedStates(part, tracked.inOwnPremise, /*isOnlyAtEnd=*/true),
                           tracked.inOwnPremise, tracked.inEnclosingPremise)
      .andExists(bitCubeOf(part.symbolicSystem.mutexes.heldFlagsOf(MutexHolder::Subject), Before));
}

Bdd possibleValuesOfLocals(const Premise &around, uint32_t copy, ArrayRef<VariableId> variables, bool isRunning) {
  const ContractCopy &use = around.loweredSubject.copies[copy];
  const Premise &part = *around.partOf(copy).premise;
  const Mutexes &mutexes = part.symbolicSystem.mutexes;
  BddScalarList outer, inner;
  Bdd unstarted = Bdd::constant(use.isSpawned);
  for (VariableId id : variables) {
    append_range(outer, around.symbolicSystem.scalarsOf(id));
    unstarted &= around.symbolicSystem.initialValueOf(id);
    if (!use.isCompositionOrParent)
      append_range(inner,
                   part.symbolicSystem.scalarsOf(id - around.loweredSubject.firstVariableOfLeaf[use.leaves.front()]));
  }
  if (use.isCompositionOrParent) {
    around.context.requireAllValuesOf(outer);
    return allInRange(outer, Before);
  }
  Bdd values = projectedReachedStates(part, inner, /*isOnlyAtEnd=*/!isRunning);
  values = substituteScalars(substituteScalars(values, inner, outer), mutexes.heldFlagsOf(MutexHolder::Subject),
                             mutexes.heldFlagsOf(MutexHolder::AssumingCopy));
  if (!isRunning)
    values = values.andExists(bitCubeOf(part.symbolicSystem.sharedScalars, Before) &
                              bitCubeOf(mutexes.heldFlagsOf(MutexHolder::AssumingCopy), Before));
  return (values | unstarted) & around.symbolicSystem.mutexes.hasConsistentHeldFlags(MutexHolder::AssumingCopy);
}

} // namespace tenon::rely
