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
    : context(context), plan(std::move(ordered)), symbolic(lowered, context),
      conditions(symbolic, context, plan->candidateConditions ? &*plan->candidateConditions : nullptr),
      exploration(symbolic, context, subject.mayFail(),
                  [this](const Situation &situation) { return edgesFrom(situation); }) {
  ownStart = symbolic.initialValuesOf(VariableRole::Own) & symbolic.mutexes.holdsNone(Holder::Subject) &
             symbolic.mutexes.holdsNone(Holder::Programs);
  prepareSteps();
  addParts();
}

void Premise::addParts() {
  stepsOfEachCopy.resize(lowered.copies.size());
  finalStates.resize(lowered.copies.size());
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
  for (auto [id, variable, role] : enumerate(lowered.programs.variables, lowered.roles))
    if (role == VariableRole::Shared && (!subject.open || subject.open->contains(variable.name))) {
      openVariables.push_back(id);
      append_range(open, symbolic.cellsOf(id));
    }
  nothingChanges = allUnchanged(symbolic.all);
  if (!open.empty()) {
    environment.relation = allUnchanged(cellsWithout(symbolic.all, open)) & symbolic.mutexes.keepsSubjectLocks();
    if (isAnyShortened(open))
      environment.overflowsList =
          statesWithLongerLists(*this, environment.relation, openVariables, conditions.assumptions);
    environment.targets = symbolic.wellFormed.movedToRow(Before);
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
  violationsByPrograms.push_back(~symbolic.mutexes.unlocksOnlyOwn(Holder::Programs));
  for (const Condition &assumption : make_second_range(conditions.actionAssumptions))
    violationsByPrograms.push_back(~assumption.steps);
}

Bdd Premise::declaredStart() const {
  Bdd start = symbolic.initialValuesOf(VariableRole::Shared);
  if (!lowered.programs.initially)
    return start;
  CellList absent;
  for (VariableId id : variablesOf(lowered.programs.initially))
    if (lowered.roles[id] == VariableRole::Absent)
      append_range(absent, symbolic.cellsOf(id));
  return start.andExists(bitsOf(absent, Before), symbolic.statesOf(lowered.programs.initially));
}

Situation Premise::firstSituation() const {
  Situation first{initialPlace(lowered.programs), {}};
  for (auto [number, copy] : enumerate(lowered.copies))
    if (!copy.isSpawned)
      first.running.push_back(number);
  return first;
}

//===----------------------------------------------------------------------===//
// Edges
//===----------------------------------------------------------------------===//

/// Returns the combined steps of the running instances. Splits their list at a power of two and caches both halves, which many control states share because threads mostly start and end in order.
CopySteps Premise::stepsOfCopies(ArrayRef<uint32_t> running) {
  if (running.empty())
    return {};
  if (running.size() == 1)
    return stepsOfEachCopy[running.front()];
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
  Bdd moverBits = bitsOf(symbolic.mutexes.of(Holder::Mover), Before), faults = crowd.mutualViolations;
  for (const Bdd &wrong : violationsByAny)
    faults |= crowd.stepsAmong(wrong);
  return {Edge::Kind::Copy, crowd.relation.andExists(moverBits), allOf(crowd.invariants).movedToRow(Before),
          faults.andExists(moverBits)};
}

Edge Premise::startEdge() const {
  Situation first = firstSituation();
  Bdd wrong = Bdd::of(isViolation(lowered.programs, first.place)) | ~statesOfAll(conditions.guarantees);
  for (const Part &part : parts)
    if (!lowered.copies[part.copies.front()].isSpawned)
      wrong |= part.violatingStarts;
  return {.kind = Edge::Kind::Start, .relation = nothingChanges, .faults = wrong & nothingChanges};
}

Edge Premise::edgeOf(const Move &move, const Situation &situation, ArrayRef<Bdd> assumptionViolations) const {
  Edge edge{.kind = Edge::Kind::Program, .relation = move.relation, .move = &move, .overflowsList = move.overflowsList};
  for (uint32_t copy : move.threads.joined)
    if (binary_search(situation.running, copy))
      edge.relation &= finalStates[copy];
  edge.forbidden = {Bdd::of(move.fails)};
  if (subject.trustsParts) {
    append_range(edge.forbidden, violationsByPrograms);
    append_range(edge.forbidden, assumptionViolations);
    for (uint32_t copy : move.threads.started)
      edge.forbidden.push_back(partOf(copy).violatingStarts.movedToRow(After));
  }
  llvm::erase(edge.forbidden, Bdd());
  return edge;
}

const Premise::EnvironmentEdges &Premise::environmentEdgesOf(const Situation &situation) {
  if (auto known = edgesByRunning.find(situation.running); known != edgesByRunning.end())
    return known->second;
  CopySteps crowd = stepsOfCopies(situation.running);
  EnvironmentEdges around{{}, {}, edgeOf(crowd), environment};
  for (const Condition &goal : conditions.goals)
    around.tests.push_back({.kind = Edge::Kind::Test, .faults = statesViolating(goal, situation) & nothingChanges});
  for (const Bdd &against : make_second_range(crowd.assumptionViolations)) {
    around.assumptionViolations.push_back(against.andExists(bitsOf(symbolic.mutexes.of(Holder::Mover), Before)));
    around.environment.faults |=
        environment.targets.movedToRow(After) & around.assumptionViolations.back() & environment.relation;
  }
  return edgesByRunning.emplace(situation.running, std::move(around)).first->second;
}

std::vector<Edge> Premise::edgesFrom(const Situation &situation) {
  const EnvironmentEdges &around = environmentEdgesOf(situation);
  std::vector<Edge> edges = around.tests;
  auto isThere = [&](auto mover) {
    std::optional<uint32_t> copy =
        mover.first < lowered.copyOfLeaf.size() ? lowered.copyOfLeaf[mover.first] : std::nullopt;
    return !copy || binary_search(situation.running, *copy);
  };
  for (const Move &move : symbolic.movesFrom(situation.place))
    if (all_of(move.step.movers, isThere))
      edges.push_back(edgeOf(move, situation, around.assumptionViolations));
  edges.push_back(around.copies);
  edges.push_back(around.environment);
  return edges;
}

Bdd Premise::statesViolating(const Condition &goal, const Situation &situation) const {
  std::map<uint32_t, std::vector<VariableId>> absent;
  for (VariableId id : goal.reads)
    if (lowered.roles[id] == VariableRole::Absent)
      absent[*lowered.copyOfLeaf[lowered.programs.variables[id].component]].push_back(id);
  // The ghost variables of SteppingCopy accumulate the mutexes held by the instances handled so far, since no two instances can hold the same mutex.
  Bdd against = symbolic.mutexes.holdsNone(Holder::Mover).without(goal.states);
  for (const auto &[copy, variables] : absent) {
    CellList cells;
    for (VariableId id : variables)
      append_range(cells, symbolic.cellsOf(id));
    Bdd possible = valuesOfCopy(*this, copy, variables, binary_search(situation.running, copy));
    against = symbolic.mutexes.withRelierAsMover(against.andExists(bitsOf(cells, Before), possible));
  }
  return against.andExists(bitsOf(symbolic.mutexes.of(Holder::Mover), Before));
}

//===----------------------------------------------------------------------===//
// Checking
//===----------------------------------------------------------------------===//

bool Premise::covers(const Bdd &start) const {
  auto first = exploration.situations().find(firstSituation());
  Bdd starts = start & ownStart & statesOfAll(conditions.assumptions);
  // A start state that violates a guarantee is not covered, even if steps of other threads have reached it, because starting there is a violation that must be reported.
  if (!exploration.hasSkippedViolation() && starts.intersects(startEdge().faults))
    return false;
  Bdd states = exploration.after(starts, startEdge());
  return states.without(first == exploration.situations().end() ? Bdd() : first->second.reached).isFalse();
}

Bdd Premise::startsOf(const Premise &part, const Bdd &states) const {
  return states.andExists(
      bitsOf(cellsWithout(cellsWithout(symbolic.all, part.symbolic.shared), part.symbolic.arguments), Before));
}

void Premise::addStarts(uint32_t copy, const Bdd &states) {
  partOf(copy).starts |= startsOf(*partOf(copy).premise, states);
}

void Premise::addStartsOfComposed(const Bdd &start) {
  for (const Part &part : parts)
    if (!lowered.copies[part.copies.front()].isSpawned)
      addStarts(part.copies.front(), start);
}

/// Returns true if an edge relies on a contract in place of code, so that the real system may lack some of its steps.
static bool restsOnAbstraction(const Edge &edge, const PremisePrograms &lowered) {
  if (!edge.move)
    return edge.kind == Edge::Kind::Copy && !edge.relation.isFalse();
  return lowered.hasConditionalJoin || any_of(edge.move->step.movers, [&](auto mover) {
           return mover.first < lowered.copyOfLeaf.size() && lowered.copyOfLeaf[mover.first];
         });
}

/// Collects the start states of spawned threads. Returns true if some part's premise does not cover its start states
/// yet.
bool Premise::addStartsOfThreads() {
  for (const Exploration::Node &node : make_second_range(exploration.situations()))
    for (const Edge &edge : node.edges) {
      mayHaveSpuriousStarts |= restsOnAbstraction(edge, lowered);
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
        stepsOfEachCopy[copy] = stepsOfEachCopy[part.copies.front()];
        finalStates[copy] = finalStates[part.copies.front()];
        continue;
      }
      stepsOfEachCopy[copy] = copyStepsOf(*this, copy);
      if (lowered.copies[copy].isSpawned) {
        stepsOfEachCopy[copy].relation |= nothingChanges; // The first step of a spawned thread changes nothing.
        finalStates[copy] = finalStatesOf(*this, copy);
      }
    }
    for (const Cell *cell : inner.symbolic.shared)
      if (inner.symbolic.written.contains(cell))
        symbolic.written.insert(cell);
  }
  stepsByCopies.clear();
  edgesByRunning.clear();
  return !context.hasStopped();
}

/// Iterates to a fixpoint, because a thread's start states depend on what the earlier threads do and how they end. These sets only grow, so a violation that is found remains one. The loop still continues after a violation, since a thread that has not been checked yet may reveal an earlier one.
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

/// Returns the shared scalars that the code of a part writes.
static CellList cellsStoredBy(const Premise &part) {
  CellList stored;
  for (const Program &program : part.lowered.programs.components)
    for (const ProgramTransition &transition : program.transitions)
      for (VariableId id : transition.action.variablesWritten())
        if (part.lowered.roles[id] == VariableRole::Shared)
          append_range(stored, part.symbolic.cellsOf(id));
  return stored;
}

void Premise::findAllStarts() {
  assert(!subject.trustsParts && "only then the edges have no faults but ERROR");
  if (context.hasStopped())
    return;
  CellList tracked;
  for (auto [leaf, id] : subject.tracked)
    append_range(tracked, symbolic.cellsOf(lowered.firstVariables[leaf] + id));
  context.requireAllValuesOf(tracked);
  CellList untracked = cellsWithout(symbolic.all, tracked);
  CellList storedByAny;
  for (const Part &part : parts) {
    CellList stored = cellsStoredBy(*part.premise);
    append_range(storedByAny, stored);
    Bdd steps = allUnchanged(cellsWithout(untracked, stored)) & symbolic.wellFormed & allInRange(tracked, After);
    for (uint32_t copy : part.copies) {
      stepsOfEachCopy[copy] = {steps};
      finalStates[copy] = Bdd::of(true);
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
  return premise.lowered.copies[premise.failedPart->copies.front()].isSpawned && premise.mayHaveSpuriousStarts;
}

void checkOrCompose(std::unique_ptr<Premise> &premise, const Bdd &start) {
  premise->check(start);
  if (premise->verdict == Verdict::Holds || premise->parts.empty() || premise->context.hasStopped())
    return;
  Subject subject = premise->original;
  subject.replacesParts = false;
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
