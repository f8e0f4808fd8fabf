//===- PartAbstraction.cpp - Abstracts a thread by its contract -----------===//

#include "PartAbstraction.h"

using namespace llvm;

namespace tenon::rely {

/// Returns the reached states of a part's premise, with its local variables quantified away except for `kept`.
static Bdd reachedBy(const Premise &part, ArrayRef<const Cell *> kept, bool isOnlyAtEnd = false) {
  Bdd states, dropped = bitsOf(cellsWithout(part.symbolic.own, kept), Before);
  for (const auto &[situation, node] : part.exploration.situations())
    if (!node.reached.isFalse() &&
        (!isOnlyAtEnd || part.lowered.programs.components.front().locations[situation.place.front()].end))
      states |= node.reached.andExists(dropped);
  return states;
}

namespace {
/// The encodings of an instance's tracked local variables (Subject::trackedVariables), in its own premise and in the enclosing one.
struct TrackedCells {
  TrackedCells(const Premise &around, uint32_t copy) {
    for (auto [leaf, id] : around.subject.tracked)
      if (leaf == around.lowered.copies[copy].leaves.front()) {
        append_range(inner, around.partOf(copy).premise->symbolic.cellsOf(id));
        append_range(outer, around.symbolic.cellsOf(around.lowered.firstVariables[leaf] + id));
      }
  }
  CellList inner, outer;
};
} // namespace

/// Returns the possible states of a copy: which mutexes it holds, and the values of its own variables that are tracked
/// or read by clauses.
static Bdd possibleStatesOf(const Premise &outer, uint32_t copy) {
  const Premise &part = *outer.partOf(copy).premise;
  const Conditions &clauses = part.conditions;
  CellList read = TrackedCells(outer, copy).inner;
  if (!clauses.readOwnVariables && read.empty())
    return part.symbolic.mutexes.holdsNone(Holder::Subject, part.symbolic.written.getArrayRef());
  for (const Condition &clause : concat<const Condition>(clauses.assumptions, clauses.guarantees))
    for (VariableId id : clause.reads)
      append_range(read, part.symbolic.cellsOf(id));
  return reachedBy(part, read);
}

static Bdd seenAs(Holder holder, Bdd steps, const Premise &outer, uint32_t copy) {
  const SymbolicSystem &inner = outer.partOf(copy).premise->symbolic;
  const CellList &held = inner.mutexes.of(Holder::Subject);
  TrackedCells tracked(outer, copy);
  steps = steps.andExists(bitsOf(cellsWithout(inner.own, tracked.inner)) & bitsOf(held, After));
  for (Row row : {Before, After})
    steps = renamed(steps, tracked.inner, tracked.outer, row);
  return renamed(steps, held, inner.mutexes.of(holder)) & outer.symbolic.mutexes.isPossible(holder);
}

/// Returns the steps that an instance's guarantees allow between `possible` states. To keep the BDD small, `possible` is first simplified with the guaranteed invariants as the care set, since it usually says little more than they do.
static CopySteps stepsOfCopy(const Premise &outer, uint32_t copy, const Bdd &possible) {
  const Premise &part = *outer.partOf(copy).premise;
  const SymbolicSystem &inner = part.symbolic, &around = outer.symbolic;
  CellList unseen = cellsWithout(inner.all, inner.shared);
  if (TrackedCells tracked(outer, copy); tracked.inner == tracked.outer)
    unseen = cellsWithout(unseen, tracked.inner);
  CopySteps crowd{{}, {inner.wellFormed}};
  Bdd steps = allUnchanged(cellsWithout(inner.shared, inner.written.getArrayRef())) &
              inner.mutexes.tracksHeldMutexes(Holder::Subject) & inner.mutexes.unlocksOnlyOwn(Holder::Subject);
  for (const Condition &guarantee : part.conditions.guarantees)
    if (guarantee.isInvariant && guarantee.steps.andExists(bitsOf(unseen)) == guarantee.steps)
      crowd.invariants.push_back(guarantee.steps);
    else
      steps &= guarantee.steps;
  Bdd more = possible.restrictTo(allOf(crowd.invariants).movedToRow(Before));
  steps = steps & more & more.movedToRow(After);
  CellList untouched = cellsWithout(cellsWithout(around.all, inner.shared), around.mutexes.of(Holder::Subject));
  untouched = cellsWithout(untouched, TrackedCells(outer, copy).outer);
  crowd.relation = seenAs(Holder::Mover, steps, outer, copy) & allUnchanged(untouched) &
                   around.mutexes.tracksHeldMutexes(Holder::Subject);
  return crowd;
}

/// Returns the steps of other threads that may violate an assumption of `copy` while it is in one of the `possible` states. The result depends on `possible` as little as it can, so that an invariant gives the same BDD for all instances.
static Bdd stepsAgainst(const Premise &outer, uint32_t copy, const Bdd &possible, const Condition &assumption) {
  const SymbolicSystem &inner = outer.partOf(copy).premise->symbolic;
  CellList hidden = cellsWithout(cellsWithout(inner.all, inner.shared), TrackedCells(outer, copy).inner);
  Bdd steps = ~assumption.steps;
  if (steps.andExists(bitsOf(hidden)) != steps)
    steps &= allUnchanged(hidden) & possible.restrictTo(possible.andExists(bitsOf(hidden, Before)));
  // A clause with `old` does not apply to steps that change nothing.
  if (assumption.states.isTrue() && possible.intersects(steps & allUnchanged(inner.all)))
    steps = steps.without(allUnchanged(inner.shared));
  return seenAs(Holder::Relier, steps, outer, copy)
      .andExists(bitsOf(outer.symbolic.mutexes.of(Holder::Relier), Before));
}

/// Returns the condition that another instance, which takes a step, holds no mutex that `copy` must hold according to the shared and tracked variables.
static Bdd mutexesSparedBy(const Premise &outer, uint32_t copy, const Bdd &possible) {
  const Premise &part = *outer.partOf(copy).premise;
  const Mutexes &mutexes = outer.symbolic.mutexes;
  if (part.symbolic.mutexes.of(Holder::Subject).empty())
    return Bdd::of(true);
  Bdd spared = seenAs(Holder::Relier, possible, outer, copy).andExists(bitsOf(mutexes.of(Holder::Relier), Before));
  return spared.restrictTo(spared.andExists(bitsOf(mutexes.of(Holder::Mover), Before)));
}

CopySteps copyStepsOf(const Premise &outer, uint32_t copy) {
  Bdd possible = possibleStatesOf(outer, copy);
  CopySteps crowd = stepsOfCopy(outer, copy, possible);
  crowd.mutexesAvailable = mutexesSparedBy(outer, copy, possible);
  for (const Condition &assumption : outer.partOf(copy).premise->conditions.assumptions)
    if (!assumption.isTrusted)
      crowd.assumptionViolations[assumption.name] |= stepsAgainst(outer, copy, possible, assumption);
  return crowd;
}

Bdd startsViolating(const Premise &part, ArrayRef<Condition> assumptions) {
  const SymbolicSystem &inner = part.symbolic;
  CellList hidden = cellsWithout(cellsWithout(inner.all, inner.shared), inner.arguments);
  return part.ownStart.andExists(bitsOf(hidden, Before), ~statesOfAll(assumptions));
}

Bdd finalStatesOf(const Premise &outer, uint32_t copy) {
  const Premise &part = *outer.partOf(copy).premise;
  TrackedCells tracked(outer, copy);
  return renamed(reachedBy(part, tracked.inner, /*isOnlyAtEnd=*/true), tracked.inner, tracked.outer)
      .andExists(bitsOf(part.symbolic.mutexes.of(Holder::Subject), Before));
}

Bdd valuesOfCopy(const Premise &around, uint32_t copy, ArrayRef<VariableId> variables, bool isRunning) {
  const ContractCopy &use = around.lowered.copies[copy];
  const Premise &part = *around.partOf(copy).premise;
  const Mutexes &mutexes = part.symbolic.mutexes;
  CellList outer, inner;
  Bdd unstarted = Bdd::of(use.isSpawned);
  for (VariableId id : variables) {
    append_range(outer, around.symbolic.cellsOf(id));
    unstarted &= around.symbolic.initialValueOf(id);
    if (!use.isGroup)
      append_range(inner, part.symbolic.cellsOf(id - around.lowered.firstVariables[use.leaves.front()]));
  }
  if (use.isGroup) {
    around.context.requireAllValuesOf(outer);
    return allInRange(outer, Before);
  }
  Bdd values = reachedBy(part, inner, /*isOnlyAtEnd=*/!isRunning);
  values = renamed(renamed(values, inner, outer), mutexes.of(Holder::Subject), mutexes.of(Holder::Relier));
  if (!isRunning)
    values = values.andExists(bitsOf(part.symbolic.shared, Before) & bitsOf(mutexes.of(Holder::Relier), Before));
  return (values | unstarted) & around.symbolic.mutexes.isPossible(Holder::Relier);
}

} // namespace tenon::rely
