//===- Premise.cpp - One premise of a proof by rely and guarantee ---------===//

#include "Premise.h"

#include "Overflows.h"
#include "PartAbstraction.h"
#include "VariableOrder.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::rely {

static std::shared_ptr<PremisePlan> planWithVariableOrder(Subject subject, Context &context) {
  auto plan = std::make_shared<PremisePlan>(std::move(subject), context);
  if (!context.hasStopped())
    orderVariables(*plan, context);
  return plan;
}

Premise::Premise(Subject given, Context &context)
    : Premise(planWithVariableOrder(std::move(given), context), context) {}

Premise::Premise(std::shared_ptr<PremisePlan> ordered, Context &context)
    : context(context), plan(std::move(ordered)), symbolicSystem(loweredSubject, context),
      conditions(symbolicSystem, context, plan->candidateConditions ? &*plan->candidateConditions : nullptr),
      exploration(symbolicSystem, context, subject.reportsViolations(),
                  [this](const ControlState &controlState) { return edgesFrom(controlState); }) {
  initialLocalValues = symbolicSystem.initialValuesOf(VariableRole::Private) &
                       symbolicSystem.mutexes.holdsNone(MutexHolder::Subject) &
                       symbolicSystem.mutexes.holdsNone(MutexHolder::ConcreteParts);
  encodeEnvironmentAndViolations();
  createPremisesOfParts();
}

void Premise::createPremisesOfParts() {
  stepsOfEachCopy.resize(loweredSubject.copies.size());
  finalStatesOfEachCopy.resize(loweredSubject.copies.size());
  for (const std::shared_ptr<PremisePlan> &part : plan->parts) {
    if (context.hasStopped())
      return;
    parts.push_back({std::make_unique<Premise>(part, context)});
    const Premise &added = *parts.back().premise;
    parts.back().startsViolatingAssumptions = startStatesViolating(added, added.conditions.assumptions);
  }
  for (auto [copy, part] : enumerate(plan->partIndexOfCopy))
    parts[part].copyIndices.push_back(copy);
}

void Premise::encodeEnvironmentAndViolations() {
  std::vector<VariableId> openVariables;
  BddScalarList open;
  for (auto [id, variable, role] : enumerate(loweredSubject.programs.variables, loweredSubject.variableRoles))
    if (role == VariableRole::Shared &&
        (!subject.environmentWritable || subject.environmentWritable->contains(variable.name))) {
      openVariables.push_back(id);
      append_range(open, symbolicSystem.scalarsOf(id));
    }
  identityRelation = allUnchanged(symbolicSystem.allScalars);
  if (!open.empty()) {
    baseEnvironmentEdge.relation =
        allUnchanged(scalarsWithout(symbolicSystem.allScalars, open)) & symbolicSystem.mutexes.keepsSubjectLocks();
    if (isAnyTruncated(open))
      baseEnvironmentEdge.listOverflowStates =
          statesBeforeListOverflow(*this, baseEnvironmentEdge.relation, openVariables, conditions.assumptions);
    baseEnvironmentEdge.allowedTargets = symbolicSystem.sharedValuesWellFormed.movedToFrame(Before);
    for (const Condition &assumption : conditions.assumptions)
      if (assumption.isInvariant)
        baseEnvironmentEdge.allowedTargets &= assumption.allowedStates;
      else
        baseEnvironmentEdge.relation &= assumption.allowedSteps;
  }
  for (const Condition &promise : concat<const Condition>(conditions.guarantees, conditions.goals))
    if (!promise.isAssumedUnchecked)
      forbiddenForAllSteps.push_back(~promise.allowedSteps);
  forbiddenForProgramSteps = forbiddenForAllSteps;
  forbiddenForProgramSteps.push_back(~symbolicSystem.mutexes.unlocksOnlyHeld(MutexHolder::ConcreteParts));
  for (const Condition &assumption : make_second_range(conditions.actionAssumptions))
    forbiddenForProgramSteps.push_back(~assumption.allowedSteps);
}

Bdd Premise::declaredInitialStates() const {
  Bdd start = symbolicSystem.initialValuesOf(VariableRole::Shared);
  if (!loweredSubject.programs.initially)
    return start;
  BddScalarList absent;
  for (VariableId id : variablesOf(loweredSubject.programs.initially))
    if (loweredSubject.variableRoles[id] == VariableRole::Absent)
      append_range(absent, symbolicSystem.scalarsOf(id));
  return start.andExists(bitCubeOf(absent, Before), symbolicSystem.statesSatisfying(loweredSubject.programs.initially));
}

ControlState Premise::initialControlState() const {
  ControlState first{initialPlace(loweredSubject.programs), {}};
  for (auto [number, copy] : enumerate(loweredSubject.copies))
    if (!copy.isSpawned)
      first.runningCopies.push_back(number);
  return first;
}

//===----------------------------------------------------------------------===//
// Edges
//===----------------------------------------------------------------------===//

/// Returns the combined steps of the running instances. Splits their list at a power of two and caches both halves,
/// which many control states share because threads mostly start and end in order.
CopySteps Premise::stepsOfCopies(ArrayRef<uint32_t> running) {
  if (running.empty())
    return {};
  if (running.size() == 1)
    return stepsOfEachCopy[running.front()];
  auto [entry, isNew] = combinedStepsCache.try_emplace(running.vec());
  if (isNew) {
    uint32_t middle = running.back() & -llvm::bit_floor(running.front() ^ running.back());
    size_t count = lower_bound(running, middle) - running.begin();
    CopySteps front = stepsOfCopies(running.take_front(count));
    entry->second = unionOf(std::move(front), stepsOfCopies(running.drop_front(count)));
  }
  return entry->second;
}

Edge Premise::edgeOf(const CopySteps &copySteps) const {
  Bdd moverBits = bitCubeOf(symbolicSystem.mutexes.heldFlagsOf(MutexHolder::SteppingCopy), Before),
      faults = copySteps.mutualViolations;
  for (const Bdd &wrong : forbiddenForAllSteps)
    faults |= copySteps.allowedSubsetOf(wrong);
  return {Edge::Kind::Guarantee, copySteps.relation.andExists(moverBits),
          conjunctionOf(copySteps.invariants).movedToFrame(Before), faults.andExists(moverBits)};
}

Edge Premise::startEdge() const {
  ControlState first = initialControlState();
  Bdd wrong = Bdd::constant(isViolation(loweredSubject.programs, first.locations)) |
              ~statesSatisfyingAll(conditions.guarantees);
  for (const PremisePart &part : parts)
    if (!loweredSubject.copies[part.copyIndices.front()].isSpawned)
      wrong |= part.startsViolatingAssumptions;
  return {.kind = Edge::Kind::Start, .relation = identityRelation, .violations = wrong & identityRelation};
}

Edge Premise::edgeOf(const SymbolicStep &move, const ControlState &controlState,
                     ArrayRef<Bdd> assumptionViolations) const {
  Edge edge{.kind = Edge::Kind::Program,
            .relation = move.relation,
            .programStep = &move,
            .listOverflowStates = move.listOverflowStates};
  for (uint32_t copy : move.threadChanges.joinedCopies)
    if (binary_search(controlState.runningCopies, copy))
      edge.relation &= finalStatesOfEachCopy[copy];
  edge.forbiddenStepSets = {Bdd::constant(move.reachesError)};
  if (subject.assumesPartsKeepContracts) {
    append_range(edge.forbiddenStepSets, forbiddenForProgramSteps);
    append_range(edge.forbiddenStepSets, assumptionViolations);
    for (uint32_t copy : move.threadChanges.startedCopies)
      edge.forbiddenStepSets.push_back(partOf(copy).startsViolatingAssumptions.movedToFrame(After));
  }
  llvm::erase(edge.forbiddenStepSets, Bdd());
  return edge;
}

const Premise::EnvironmentEdges &Premise::environmentEdgesOf(const ControlState &controlState) {
  if (auto known = environmentEdgeCache.find(controlState.runningCopies); known != environmentEdgeCache.end())
    return known->second;
  CopySteps copySteps = stepsOfCopies(controlState.runningCopies);
  EnvironmentEdges around{{}, {}, edgeOf(copySteps), baseEnvironmentEdge};
  for (const Condition &goal : conditions.goals)
    around.invariantChecks.push_back(
        {.kind = Edge::Kind::InvariantCheck, .violations = statesViolating(goal, controlState) & identityRelation});
  for (const Bdd &against : make_second_range(copySteps.assumptionViolations)) {
    around.assumptionViolations.push_back(
        against.andExists(bitCubeOf(symbolicSystem.mutexes.heldFlagsOf(MutexHolder::SteppingCopy), Before)));
    around.environmentEdge.violations |= baseEnvironmentEdge.allowedTargets.movedToFrame(After) &
                                         around.assumptionViolations.back() & baseEnvironmentEdge.relation;
  }
  return environmentEdgeCache.emplace(controlState.runningCopies, std::move(around)).first->second;
}

std::vector<Edge> Premise::edgesFrom(const ControlState &controlState) {
  const EnvironmentEdges &around = environmentEdgesOf(controlState);
  std::vector<Edge> edges = around.invariantChecks;
  auto isThere = [&](auto mover) {
    std::optional<uint32_t> copy =
        mover.first < loweredSubject.copyOfLeaf.size() ? loweredSubject.copyOfLeaf[mover.first] : std::nullopt;
    return !copy || binary_search(controlState.runningCopies, *copy);
  };
  for (const SymbolicStep &move : symbolicSystem.symbolicStepsFrom(controlState.locations))
    if (all_of(move.step.movers, isThere))
      edges.push_back(edgeOf(move, controlState, around.assumptionViolations));
  edges.push_back(around.guaranteeEdge);
  edges.push_back(around.environmentEdge);
  return edges;
}

Bdd Premise::statesViolating(const Condition &goal, const ControlState &controlState) const {
  std::map<uint32_t, std::vector<VariableId>> absent;
  for (VariableId id : goal.readVariables)
    if (loweredSubject.variableRoles[id] == VariableRole::Absent)
      absent[*loweredSubject.copyOfLeaf[loweredSubject.programs.variables[id].component]].push_back(id);
  // The ghost variables of SteppingCopy accumulate the mutexes held by the instances handled so far, since no two
  // instances can hold the same mutex.
  Bdd against = symbolicSystem.mutexes.holdsNone(MutexHolder::SteppingCopy).without(goal.allowedStates);
  for (const auto &[copy, variables] : absent) {
    BddScalarList scalars;
    for (VariableId id : variables)
      append_range(scalars, symbolicSystem.scalarsOf(id));
    Bdd possible = possibleValuesOfLocals(*this, copy, variables, binary_search(controlState.runningCopies, copy));
    against = symbolicSystem.mutexes.mergeAssumingIntoStepping(against.andExists(bitCubeOf(scalars, Before), possible));
  }
  return against.andExists(bitCubeOf(symbolicSystem.mutexes.heldFlagsOf(MutexHolder::SteppingCopy), Before));
}

//===----------------------------------------------------------------------===//
// Checking
//===----------------------------------------------------------------------===//

bool Premise::coversStartStates(const Bdd &start) const {
  auto first = exploration.controlStates().find(initialControlState());
  Bdd starts = start & initialLocalValues & statesSatisfyingAll(conditions.assumptions);
  // A start state that violates a guarantee is not covered, even if steps of other threads have reached it, because
  // starting there is a violation that must be reported.
  if (!exploration.hasSkippedViolation() && starts.intersects(startEdge().violations))
    return false;
  Bdd states = exploration.successorsOf(starts, startEdge());
  return states.without(first == exploration.controlStates().end() ? Bdd() : first->second.reachedStates).isFalse();
}

Bdd Premise::projectToPartStart(const Premise &part, const Bdd &states) const {
  return states.andExists(
      bitCubeOf(scalarsWithout(scalarsWithout(symbolicSystem.allScalars, part.symbolicSystem.sharedScalars),
                               part.symbolicSystem.argumentScalars),
                Before));
}

void Premise::addStartStates(uint32_t copy, const Bdd &states) {
  partOf(copy).startStates |= projectToPartStart(*partOf(copy).premise, states);
}

void Premise::addStartsOfComposedParts(const Bdd &start) {
  for (const PremisePart &part : parts)
    if (!loweredSubject.copies[part.copyIndices.front()].isSpawned)
      addStartStates(part.copyIndices.front(), start);
}

/// Returns true if an edge relies on a contract in place of code, so that the real system may lack some of its steps.
static bool dependsOnAbstraction(const Edge &edge, const PremisePrograms &lowered) {
  if (!edge.programStep)
    return edge.kind == Edge::Kind::Guarantee && !edge.relation.isFalse();
  return lowered.hasConditionalJoin || any_of(edge.programStep->step.movers, [&](auto mover) {
           return mover.first < lowered.copyOfLeaf.size() && lowered.copyOfLeaf[mover.first];
         });
}

/// Collects the start states of spawned threads. Returns true if some part's premise does not cover its start states
/// yet.
bool Premise::addStartsOfSpawnedParts() {
  for (const Exploration::Node &node : make_second_range(exploration.controlStates()))
    for (const Edge &edge : node.edges) {
      mayHaveSpuriousStarts |= dependsOnAbstraction(edge, loweredSubject);
      for (uint32_t copy :
           edge.programStep ? ArrayRef(edge.programStep->threadChanges.startedCopies) : ArrayRef<uint32_t>())
        if (Bdd states = exploration.successorsOf(node.reachedStates, edge); !states.isFalse())
          addStartStates(copy, states);
    }
  return any_of(parts, [](const PremisePart &part) { return !part.premise->coversStartStates(part.startStates); });
}

bool Premise::checkParts() {
  for (PremisePart &part : parts) {
    if (context.hasStopped() || part.premise->coversStartStates(part.startStates))
      continue;
    checkWithRefinement(part.premise, part.startStates);
    if (part.premise->verdict != Verdict::Holds) {
      failedPart = &part;
      return false;
    }
    const Premise &inner = *part.premise;
    for (uint32_t copy : part.copyIndices) {
      if (copy != part.copyIndices.front() && subject.trackedVariables.empty()) {
        stepsOfEachCopy[copy] = stepsOfEachCopy[part.copyIndices.front()];
        finalStatesOfEachCopy[copy] = finalStatesOfEachCopy[part.copyIndices.front()];
        continue;
      }
      stepsOfEachCopy[copy] = copyStepsOf(*this, copy);
      if (loweredSubject.copies[copy].isSpawned) {
        stepsOfEachCopy[copy].relation |= identityRelation; // The first step of a spawned thread changes nothing.
        finalStatesOfEachCopy[copy] = finalStatesOf(*this, copy);
      }
    }
    for (const BddScalar *scalar : inner.symbolicSystem.sharedScalars)
      if (inner.symbolicSystem.writtenScalars.contains(scalar))
        symbolicSystem.writtenScalars.insert(scalar);
  }
  combinedStepsCache.clear();
  environmentEdgeCache.clear();
  return !context.hasStopped();
}

/// Iterates to a fixpoint, because a thread's start states depend on what the earlier threads do and how they end.
/// These sets only grow, so a violation that is found remains one. The loop still continues after a violation, since a
/// thread that has not been checked yet may reveal an earlier one.
void Premise::check(Bdd start, size_t most) {
  verdict.reset();
  if (context.hasStopped())
    return;
  start &= initialLocalValues & statesSatisfyingAll(conditions.assumptions);
  addStartsOfComposedParts(start);
  do {
    counterexample.reset();
    if (!checkParts())
      return;
    counterexample = exploration.run(initialControlState(), start, startEdge(), most);
  } while ((counterexample || exploration.isComplete()) && addStartsOfSpawnedParts());
  verdict = counterexample ? Verdict::Violated : exploration.isComplete() ? Verdict::Holds : Verdict::Unknown;
}

/// Returns the shared scalars that the code of a part writes.
static BddScalarList sharedScalarsWrittenBy(const Premise &part) {
  BddScalarList stored;
  for (const Program &program : part.loweredSubject.programs.components)
    for (const ProgramTransition &transition : program.transitions)
      for (VariableId id : transition.action.variablesWritten())
        if (part.loweredSubject.variableRoles[id] == VariableRole::Shared)
          append_range(stored, part.symbolicSystem.scalarsOf(id));
  return stored;
}

void Premise::findAllStarts() {
  assert(!subject.assumesPartsKeepContracts && "only then the edges have no faults but ERROR");
  if (context.hasStopped())
    return;
  BddScalarList tracked;
  for (auto [leaf, id] : subject.trackedVariables)
    append_range(tracked, symbolicSystem.scalarsOf(loweredSubject.firstVariableOfLeaf[leaf] + id));
  context.requireAllValuesOf(tracked);
  BddScalarList untracked = scalarsWithout(symbolicSystem.allScalars, tracked);
  BddScalarList storedByAny;
  for (const PremisePart &part : parts) {
    BddScalarList stored = sharedScalarsWrittenBy(*part.premise);
    append_range(storedByAny, stored);
    Bdd steps = allUnchanged(scalarsWithout(untracked, stored)) & symbolicSystem.sharedValuesWellFormed &
                allInRange(tracked, After);
    for (uint32_t copy : part.copyIndices) {
      stepsOfEachCopy[copy] = {steps};
      finalStatesOfEachCopy[copy] = Bdd::constant(true);
    }
  }
  Bdd start = declaredInitialStates() & initialLocalValues;
  addStartsOfComposedParts(start);
  exploration.run(initialControlState(), start, {.kind = Edge::Kind::Start, .relation = identityRelation}, SIZE_MAX);
  addStartsOfSpawnedParts();
  context.needsLongerLists |= startsDependOnLongerLists(*this, storedByAny);
}

bool mayFailSpuriously(const Premise &premise) {
  if (!premise.failedPart)
    return premise.counterexample.has_value();
  return premise.loweredSubject.copies[premise.failedPart->copyIndices.front()].isSpawned &&
         premise.mayHaveSpuriousStarts;
}

void checkWithRefinement(std::unique_ptr<Premise> &premise, const Bdd &start) {
  premise->check(start);
  if (premise->verdict == Verdict::Holds || premise->parts.empty() || premise->context.hasStopped())
    return;
  Subject subject = premise->originalSubject;
  subject.replacesPartsByContracts = false;
  subject.trackedVariables.clear();
  auto whole = std::make_unique<Premise>(std::move(subject), premise->context);
  whole->check(start, tuning::MaxComposedControlStates);
  if (whole->verdict != Verdict::Unknown) {
    premise = std::move(whole);
  } else if (std::optional<Subject> finer =
                 mayFailSpuriously(*premise) ? premise->plan->refinedSubject() : std::nullopt) {
    premise = std::make_unique<Premise>(std::move(*finer), premise->context);
    premise->check(start);
  }
}

} // namespace tenon::rely
