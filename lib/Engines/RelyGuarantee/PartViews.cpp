//===- PartViews.cpp - A part as the premise around it sees it ------------===//

#include "PartViews.h"

using namespace llvm;

namespace tenon::rely {

/// The reached states, without the own cells but the `kept` ones.
static Bdd reachedBy(const Premise &part, ArrayRef<const Cell *> kept, bool isOnlyAtEnd = false) {
  Bdd states, dropped = bitsOf(cellsWithout(part.scene.own, kept), Before);
  for (const auto &[situation, node] : part.exploration.situations())
    if (!node.reached.isFalse() &&
        (!isOnlyAtEnd || part.cast.programs.components.front().locations[situation.place.front()].end))
      states |= node.reached.forget(dropped);
  return states;
}

/// What is known of the own variables and the held mutexes that the clauses read.
static Bdd possibleStatesOf(const Premise &part) {
  const Conditions &clauses = part.conditions;
  if (!clauses.readOwnVariables)
    return part.scene.mutexes.holdsNone(Holder::Subject, part.scene.written.getArrayRef());
  CellList read;
  for (const Condition &clause : concat<const Condition>(clauses.assumptions, clauses.guarantees))
    for (VariableId id : clause.reads)
      append_range(read, part.scene.cellsOf(id));
  return reachedBy(part, read);
}

std::set<std::pair<uint32_t, VariableId>> trackableVariablesOf(const Premise &outer) {
  std::set<std::pair<uint32_t, VariableId>> variables;
  for (auto [number, copy] : enumerate(outer.cast.copies)) {
    const Premise &part = *outer.partOf(number).premise;
    for (const Condition &clause : concat<const Condition>(part.conditions.assumptions, part.conditions.guarantees))
      for (VariableId id : clause.reads)
        // A parameter gets its value in a step that no guarantee describes.
        if (Term initial = part.cast.programs.variables[id].initial;
            !copy.isGroup && part.cast.roles[id] == VariableRole::Own && !(initial && initial->hasVariables()))
          variables.emplace(copy.leaves.front(), id);
  }
  return variables;
}

namespace {
/// The cells of a copy's tracked variables, in its own premise and in the one around it.
struct TrackedCells {
  TrackedCells(const Premise &around, uint32_t copy) {
    for (auto [leaf, id] : around.subject.tracked)
      if (leaf == around.cast.copies[copy].leaves.front()) {
        append_range(inner, around.partOf(copy).premise->scene.cellsOf(id));
        append_range(outer, around.scene.cellsOf(around.cast.firstVariables[leaf] + id));
      }
  }
  CellList inner, outer;
};
} // namespace

static Bdd seenAs(Holder holder, Bdd steps, const Premise &outer, uint32_t copy) {
  const Scene &inner = outer.partOf(copy).premise->scene;
  const CellList &held = inner.mutexes.of(Holder::Subject);
  TrackedCells tracked(outer, copy);
  steps = steps.forget(bitsOf(cellsWithout(inner.own, tracked.inner)) & bitsOf(held, After));
  for (Row row : {Before, After})
    steps = renamed(steps, tracked.inner, tracked.outer, row);
  return renamed(steps, held, inner.mutexes.of(holder)) & outer.scene.mutexes.isPossible(holder);
}

Bdd stepsOfCopy(const Premise &outer, uint32_t copy) {
  const Premise &part = *outer.partOf(copy).premise;
  const Scene &inner = part.scene, &around = outer.scene;
  Bdd possible = possibleStatesOf(part);
  Bdd steps = allStay(cellsWithout(inner.shared, inner.written.getArrayRef())) &
              stepsOfAll(part.conditions.guarantees) & inner.mutexes.follows(Holder::Subject) &
              inner.mutexes.freesOnlyOwn(Holder::Subject) & possible & possible.in(After)&inner.wellFormed;
  CellList untouched = cellsWithout(cellsWithout(around.all, inner.shared), around.mutexes.of(Holder::Subject));
  untouched = cellsWithout(untouched, TrackedCells(outer, copy).outer);
  return seenAs(Holder::Mover, steps, outer, copy) & allStay(untouched) & around.mutexes.follows(Holder::Subject);
}

Bdd stepsAgainst(const Premise &outer, uint32_t copy, ArrayRef<Condition> assumptions) {
  const Premise &part = *outer.partOf(copy).premise;
  const Scene &inner = part.scene, &around = outer.scene;
  Bdd steps = allStay(cellsWithout(inner.all, inner.shared)).without(stepsOfAll(assumptions)) & possibleStatesOf(part);
  return seenAs(Holder::Relier, steps.without(allStay(inner.shared)), outer, copy)
      .forget(bitsOf(around.mutexes.of(Holder::Relier), Before));
}

Bdd mutexesSparedBy(const Premise &outer, uint32_t copy) {
  const Premise &part = *outer.partOf(copy).premise;
  const Mutexes &mutexes = outer.scene.mutexes;
  if (TrackedCells(outer, copy).inner.empty() || part.scene.mutexes.of(Holder::Subject).empty())
    return Bdd::of(true);
  Bdd spared =
      seenAs(Holder::Relier, possibleStatesOf(part), outer, copy).forget(bitsOf(mutexes.of(Holder::Relier), Before));
  return spared.simplifiedWithin(spared.forget(bitsOf(mutexes.of(Holder::Mover), Before)));
}

Bdd startsAgainst(const Premise &part, ArrayRef<Condition> assumptions) {
  const Scene &inner = part.scene;
  CellList hidden = cellsWithout(cellsWithout(inner.all, inner.shared), inner.arguments);
  return part.ownStart.forget(bitsOf(hidden, Before), ~statesOfAll(assumptions));
}

Bdd endsOf(const Premise &outer, uint32_t copy) {
  const Premise &part = *outer.partOf(copy).premise;
  TrackedCells tracked(outer, copy);
  return renamed(reachedBy(part, tracked.inner, /*isOnlyAtEnd=*/true), tracked.inner, tracked.outer)
      .forget(bitsOf(part.scene.mutexes.of(Holder::Subject), Before));
}

Bdd valuesOfCopy(const Premise &around, uint32_t copy, ArrayRef<VariableId> variables, bool isRunning) {
  const ContractCopy &use = around.cast.copies[copy];
  const Premise &part = *around.partOf(copy).premise;
  const Mutexes &mutexes = part.scene.mutexes;
  CellList outer, inner;
  Bdd unstarted = Bdd::of(use.isSpawned);
  for (VariableId id : variables) {
    append_range(outer, around.scene.cellsOf(id));
    unstarted &= around.scene.initialValueOf(id);
    if (!use.isGroup)
      append_range(inner, part.scene.cellsOf(id - around.cast.firstVariables[use.leaves.front()]));
  }
  if (use.isGroup)
    return allInRange(outer, Before);
  Bdd values = reachedBy(part, inner, /*isOnlyAtEnd=*/!isRunning);
  values = renamed(renamed(values, inner, outer), mutexes.of(Holder::Subject), mutexes.of(Holder::Relier));
  if (!isRunning)
    values = values.forget(bitsOf(part.scene.shared, Before) & bitsOf(mutexes.of(Holder::Relier), Before));
  return (values | unstarted) & around.scene.mutexes.isPossible(Holder::Relier);
}

} // namespace tenon::rely
