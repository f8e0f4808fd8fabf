//===- Premise.cpp - One premise of a proof by rely and guarantee ---------===//

#include "Premise.h"

#include "Overflows.h"
#include "PartAbstraction.h"
#include "VariableOrder.h"

using namespace llvm;

namespace tenon::rely {

static std::shared_ptr<PremisePlan> orderedPlanOf(Subject subject, Context &context) {
  auto plan = std::make_shared<PremisePlan>(std::move(subject), context);
  if (!context.hasStopped())
    orderVariables(*plan, context);
  return plan;
}

Premise::Premise(Subject given, Context &context) : Premise(orderedPlanOf(std::move(given), context), context) {}

Premise::Premise(std::shared_ptr<PremisePlan> ordered, Context &context)
    : context(context), plan(std::move(ordered)), scene(cast, context),
      conditions(scene, context, plan->tried ? &*plan->tried : nullptr),
      exploration(scene, context, subject.mayFail(),
                  [this](const Situation &situation) { return edgesFrom(situation); }) {
  ownStart = scene.initialValuesOf(VariableRole::Own) & scene.mutexes.holdsNone(Holder::Subject) &
             scene.mutexes.holdsNone(Holder::Programs);
  prepareSteps();
  addParts();
}

void Premise::addParts() {
  singles.resize(cast.copies.size());
  ends.resize(cast.copies.size());
  for (const std::shared_ptr<PremisePlan> &part : plan->parts) {
    if (context.hasStopped())
      return;
    parts.push_back({std::make_unique<Premise>(part, context)});
    const Premise &added = *parts.back().premise;
    parts.back().violatingStarts = startsViolating(added, added.conditions.assumptions);
  }
  for (auto [copy, part] : enumerate(plan->partNumbers))
    parts[part].copies.push_back(copy);
}

void Premise::prepareSteps() {
  std::vector<VariableId> openVariables;
  CellList open;
  for (auto [id, variable, role] : enumerate(cast.programs.variables, cast.roles))
    if (role == VariableRole::Shared && (!subject.open || subject.open->contains(variable.name))) {
      openVariables.push_back(id);
      append_range(open, scene.cellsOf(id));
    }
  nothingChanges = allUnchanged(scene.all);
  if (!open.empty()) {
    environment.relation = allUnchanged(cellsWithout(scene.all, open)) & scene.mutexes.keepsSubjectLocks();
    if (isAnyShortened(open))
      environment.outgrowsRoom =
          statesWithLongerLists(*this, environment.relation, openVariables, conditions.assumptions);
    environment.targets = scene.wellFormed.in(Before);
    for (const Condition &assumption : conditions.assumptions)
      if (assumption.isInvariant)
        environment.targets &= assumption.states;
      else
        environment.relation &= assumption.steps;
  }
  for (const Condition &promise : concat<const Condition>(conditions.guarantees, conditions.goals))
    if (!promise.isTrusted)
      violationsByAny.push_back(~promise.steps);
  violationsByPrograms = violationsByAny;
  violationsByPrograms.push_back(~scene.mutexes.unlocksOnlyOwn(Holder::Programs));
  for (const Condition &assumption : make_second_range(conditions.awaited))
    violationsByPrograms.push_back(~assumption.steps);
}

Bdd Premise::declaredStart() const {
  Bdd start = scene.initialValuesOf(VariableRole::Shared);
  if (!cast.programs.initially)
    return start;
  CellList absent;
  for (VariableId id : variablesOf(cast.programs.initially))
    if (cast.roles[id] == VariableRole::Absent)
      append_range(absent, scene.cellsOf(id));
  return start.andExists(bitsOf(absent, Before), scene.statesOf(cast.programs.initially));
}

Situation Premise::firstSituation() const {
  Situation first{initialPlace(cast.programs), {}};
  for (auto [number, copy] : enumerate(cast.copies))
    if (!copy.isSpawned)
      first.running.push_back(number);
  return first;
}

//===----------------------------------------------------------------------===//
// Edges
//===----------------------------------------------------------------------===//

/// Returns the combined steps of the running copies. Splits the list at a power of two and caches the halves, which
/// situations often share because threads mostly start and end in order.
CopySteps Premise::stepsOfCopies(ArrayRef<uint32_t> running) {
  if (running.empty())
    return {};
  if (running.size() == 1)
    return singles[running.front()];
  auto [entry, isNew] = stepsByCopies.try_emplace(running.vec());
  if (isNew) {
    uint32_t middle = running.back() & -llvm::bit_floor(running.front() ^ running.back());
    size_t count = lower_bound(running, middle) - running.begin();
    CopySteps front = stepsOfCopies(running.take_front(count));
    entry->second = unionOf(std::move(front), stepsOfCopies(running.drop_front(count)));
  }
  return entry->second;
}

Edge Premise::edgeOf(const CopySteps &crowd) const {
  Bdd moverBits = bitsOf(scene.mutexes.of(Holder::Mover), Before), faults = crowd.clashes;
  for (const Bdd &wrong : violationsByAny)
    faults |= crowd.stepsAmong(wrong);
  return {Edge::Kind::Copy, crowd.relation.andExists(moverBits), allOf(crowd.invariants).in(Before),
          faults.andExists(moverBits)};
}

Edge Premise::startEdge() const {
  Situation first = firstSituation();
  Bdd wrong = Bdd::of(isViolation(cast.programs, first.place)) | ~statesOfAll(conditions.guarantees);
  for (const Part &part : parts)
    if (!cast.copies[part.copies.front()].isSpawned)
      wrong |= part.violatingStarts;
  return {.kind = Edge::Kind::Start, .relation = nothingChanges, .faults = wrong & nothingChanges};
}

Edge Premise::edgeOf(const Move &move, const Situation &situation, ArrayRef<Bdd> disturbances) const {
  Edge edge{.kind = Edge::Kind::Program, .relation = move.relation, .move = &move, .outgrowsRoom = move.outgrowsRoom};
  for (uint32_t copy : move.threads.joined)
    if (binary_search(situation.running, copy))
      edge.relation &= ends[copy];
  edge.forbidden = {Bdd::of(move.fails)};
  if (subject.trustsParts) {
    append_range(edge.forbidden, violationsByPrograms);
    append_range(edge.forbidden, disturbances);
    for (uint32_t copy : move.threads.started)
      edge.forbidden.push_back(partOf(copy).violatingStarts.in(After));
  }
  llvm::erase(edge.forbidden, Bdd());
  return edge;
}

const Premise::EnvironmentEdges &Premise::environmentEdgesOf(const Situation &situation) {
  if (auto known = surroundings.find(situation.running); known != surroundings.end())
    return known->second;
  CopySteps crowd = stepsOfCopies(situation.running);
  EnvironmentEdges around{{}, {}, edgeOf(crowd), environment};
  for (const Condition &goal : conditions.goals)
    around.tests.push_back({.kind = Edge::Kind::Test, .faults = statesViolating(goal, situation) & nothingChanges});
  for (const Bdd &against : make_second_range(crowd.disturbances)) {
    around.disturbances.push_back(against.andExists(bitsOf(scene.mutexes.of(Holder::Mover), Before)));
    around.environment.faults |= environment.targets.in(After)&around.disturbances.back() & environment.relation;
  }
  return surroundings.emplace(situation.running, std::move(around)).first->second;
}

std::vector<Edge> Premise::edgesFrom(const Situation &situation) {
  const EnvironmentEdges &around = environmentEdgesOf(situation);
  std::vector<Edge> edges = around.tests;
  auto isThere = [&](auto mover) {
    std::optional<uint32_t> copy = mover.first < cast.copyOfLeaf.size() ? cast.copyOfLeaf[mover.first] : std::nullopt;
    return !copy || binary_search(situation.running, *copy);
  };
  for (const Move &move : scene.movesFrom(situation.place))
    if (all_of(move.step.movers, isThere))
      edges.push_back(edgeOf(move, situation, around.disturbances));
  edges.push_back(around.copies);
  edges.push_back(around.environment);
  return edges;
}

Bdd Premise::statesViolating(const Condition &goal, const Situation &situation) const {
  std::map<uint32_t, std::vector<VariableId>> absent;
  for (VariableId id : goal.reads)
    if (cast.roles[id] == VariableRole::Absent)
      absent[*cast.copyOfLeaf[cast.programs.variables[id].component]].push_back(id);
  // The Mover cells accumulate the mutexes held by the copies so far, since no two copies can hold the same one.
  Bdd against = scene.mutexes.holdsNone(Holder::Mover).without(goal.states);
  for (const auto &[copy, variables] : absent) {
    CellList cells;
    for (VariableId id : variables)
      append_range(cells, scene.cellsOf(id));
    Bdd possible = valuesOfCopy(*this, copy, variables, binary_search(situation.running, copy));
    against = scene.mutexes.withRelierAsMover(against.andExists(bitsOf(cells, Before), possible));
  }
  return against.andExists(bitsOf(scene.mutexes.of(Holder::Mover), Before));
}

//===----------------------------------------------------------------------===//
// Checking
//===----------------------------------------------------------------------===//

bool Premise::covers(const Bdd &start) const {
  auto first = exploration.situations().find(firstSituation());
  Bdd starts = start & ownStart & statesOfAll(conditions.assumptions);
  // A state in which a guarantee is false may have been reached through other threads, but starting in it is a
  // violation that must be reported.
  if (!exploration.hasSkippedViolation() && starts.meets(startEdge().faults))
    return false;
  Bdd states = exploration.after(starts, startEdge());
  return states.without(first == exploration.situations().end() ? Bdd() : first->second.reached).isFalse();
}

Bdd Premise::startsOf(const Premise &part, const Bdd &states) const {
  return states.andExists(
      bitsOf(cellsWithout(cellsWithout(scene.all, part.scene.shared), part.scene.arguments), Before));
}

void Premise::addStarts(uint32_t copy, const Bdd &states) {
  partOf(copy).starts |= startsOf(*partOf(copy).premise, states);
}

void Premise::addStartsOfComposed(const Bdd &start) {
  for (const Part &part : parts)
    if (!cast.copies[part.copies.front()].isSpawned)
      addStarts(part.copies.front(), start);
}

/// Returns true if an edge depends on the abstraction of a copy, so that the real system may lack some of its steps.
static bool restsOnStandIn(const Edge &edge, const PremisePrograms &cast) {
  if (!edge.move)
    return edge.kind == Edge::Kind::Copy && !edge.relation.isFalse();
  return cast.missesJoin || any_of(edge.move->step.movers, [&](auto mover) {
           return mover.first < cast.copyOfLeaf.size() && cast.copyOfLeaf[mover.first];
         });
}

/// Collects the start states of spawned threads. Returns true if some part's premise does not cover its start states
/// yet.
bool Premise::addStartsOfThreads() {
  for (const Exploration::Node &node : make_second_range(exploration.situations()))
    for (const Edge &edge : node.edges) {
      mayHaveSpuriousStarts |= restsOnStandIn(edge, cast);
      for (uint32_t copy : edge.move ? ArrayRef(edge.move->threads.started) : ArrayRef<uint32_t>())
        if (Bdd states = exploration.after(node.reached, edge); !states.isFalse())
          addStarts(copy, states);
    }
  return any_of(parts, [](const Part &part) { return !part.premise->covers(part.starts); });
}

bool Premise::checkParts() {
  for (Part &part : parts) {
    if (context.hasStopped() || part.premise->covers(part.starts))
      continue;
    checkOrCompose(part.premise, part.starts);
    if (part.premise->verdict != Verdict::Holds) {
      failedPart = &part;
      return false;
    }
    const Premise &inner = *part.premise;
    for (uint32_t copy : part.copies) {
      if (copy != part.copies.front() && subject.tracked.empty()) {
        singles[copy] = singles[part.copies.front()];
        ends[copy] = ends[part.copies.front()];
        continue;
      }
      singles[copy] = copyStepsOf(*this, copy);
      if (cast.copies[copy].isSpawned) {
        singles[copy].relation |= nothingChanges; // Starting a thread is such a step.
        ends[copy] = finalStatesOf(*this, copy);
      }
    }
    for (const Cell *cell : inner.scene.shared)
      if (inner.scene.written.contains(cell))
        scene.written.insert(cell);
  }
  stepsByCopies.clear();
  surroundings.clear();
  return !context.hasStopped();
}

/// This iterates to a fixpoint, because a thread's start states depend on what the earlier threads do and how they end.
/// All these sets only grow, so a fault stays a fault. But a thread that has not been checked yet may reveal an earlier
/// one.
void Premise::check(Bdd start, size_t most) {
  verdict.reset();
  if (context.hasStopped())
    return;
  start &= ownStart & statesOfAll(conditions.assumptions);
  addStartsOfComposed(start);
  do {
    fault.reset();
    if (!checkParts())
      return;
    fault = exploration.run(firstSituation(), start, startEdge(), most);
  } while ((fault || exploration.isComplete()) && addStartsOfThreads());
  verdict = fault ? Verdict::Violated : exploration.isComplete() ? Verdict::Holds : Verdict::Unknown;
}

/// Returns the shared cells that the code of a part writes.
static CellList cellsStoredBy(const Premise &part) {
  CellList stored;
  for (const Program &program : part.cast.programs.components)
    for (const ProgramTransition &transition : program.transitions)
      for (VariableId id : transition.action.variablesWritten())
        if (part.cast.roles[id] == VariableRole::Shared)
          append_range(stored, part.scene.cellsOf(id));
  return stored;
}

void Premise::findAllStarts() {
  assert(!subject.trustsParts && "only then the edges have no faults but ERROR");
  if (context.hasStopped())
    return;
  CellList tracked;
  for (auto [leaf, id] : subject.tracked)
    append_range(tracked, scene.cellsOf(cast.firstVariables[leaf] + id));
  context.requireAllValuesOf(tracked);
  CellList untracked = cellsWithout(scene.all, tracked);
  CellList storedByAny;
  for (const Part &part : parts) {
    CellList stored = cellsStoredBy(*part.premise);
    append_range(storedByAny, stored);
    Bdd steps = allUnchanged(cellsWithout(untracked, stored)) & scene.wellFormed & allInRange(tracked, After);
    for (uint32_t copy : part.copies) {
      singles[copy] = {steps};
      ends[copy] = Bdd::of(true);
    }
  }
  Bdd start = declaredStart() & ownStart;
  addStartsOfComposed(start);
  exploration.run(firstSituation(), start, {.kind = Edge::Kind::Start, .relation = nothingChanges}, SIZE_MAX);
  addStartsOfThreads();
  context.needsMoreRoom |= startsDependOnLongerLists(*this, storedByAny);
}

bool mayFailSpuriously(const Premise &premise) {
  if (!premise.failedPart)
    return premise.fault.has_value();
  return premise.cast.copies[premise.failedPart->copies.front()].isSpawned && premise.mayHaveSpuriousStarts;
}

void checkOrCompose(std::unique_ptr<Premise> &premise, const Bdd &start) {
  premise->check(start);
  if (premise->verdict == Verdict::Holds || premise->parts.empty() || premise->context.hasStopped())
    return;
  Subject subject = premise->original;
  subject.usesParts = false;
  subject.tracked.clear();
  auto whole = std::make_unique<Premise>(std::move(subject), premise->context);
  whole->check(start, FewSituations);
  if (whole->verdict != Verdict::Unknown) {
    premise = std::move(whole);
  } else if (std::optional<Subject> finer =
                 mayFailSpuriously(*premise) ? premise->plan->refinedSubject() : std::nullopt) {
    premise = std::make_unique<Premise>(std::move(*finer), premise->context);
    premise->check(start);
  }
}

} // namespace tenon::rely
