//===- PersistentSteps.cpp - Persistent sets of compiled steps ------------===//

#include "PersistentSteps.h"

#include "StepReductions.h"

#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

/// Returns true if the two steps conflict, and their locations allow both to be enabled at once.
static bool mayConflictWhileCoenabled(const StaticStep &a, const StaticStep &b) {
  for (const StaticStep::StepParticipant &one : a.participants)
    for (const StaticStep::StepParticipant &other : b.participants)
      if (one.component == other.component && one.from != other.from)
        return false;
  return a.access.conflictsWith(b.access);
}

//===----------------------------------------------------------------------===//
// Advancing steps
//===----------------------------------------------------------------------===//

namespace {

/// The reflexive transitive closure of some moves between the locations of one component.
class LocationReachability {
public:
  explicit LocationReachability(size_t count) : reachableFrom(count, BitVector(count)) {
    for (auto [location, set] : enumerate(reachableFrom))
      set.set(location);
  }
  bool closesCycle(const StaticStep::StepParticipant &move) const { return reachableFrom[move.to][move.from]; }
  void addMove(const StaticStep::StepParticipant &move) {
    if (!reachableFrom[move.from][move.to])
      for (BitVector &set : reachableFrom)
        if (set[move.from])
          set |= reachableFrom[move.to];
  }

private:
  std::vector<BitVector> reachableFrom;
};

} // namespace

/// Breaks the cycles in the control graph of one component at a time. A step that is on no remaining cycle of one of
/// its components cannot repeat forever, so it is ignored for the later components.
BitVector findAdvancingSteps(const ProgramSystem &system, const StepReductions &reductions) {
  ArrayRef<StaticStep> steps = reductions.steps;
  BitVector advances(steps.size(), true), mayRecur(steps.size());
  if (!reductions.canFail)
    return advances;
  auto count = static_cast<uint32_t>(system.components.size());
  std::vector<size_t> conflicts(steps.size());
  for (auto [number, step] : enumerate(steps)) {
    mayRecur[number] = !step.leadsToError;
    if (step.participants.front().component == count)
      advances[number] = mayRecur[number] = false;
    for (size_t other = 0; other < number; ++other)
      if (step.participants.front().component != steps[other].participants.front().component &&
          mayConflictWhileCoenabled(step, steps[other])) {
        ++conflicts[number];
        ++conflicts[other];
      }
  }
  for (uint32_t component = 0; component < count; ++component) {
    std::vector<std::pair<unsigned, StaticStep::StepParticipant>> moves;
    for (unsigned number : mayRecur.set_bits())
      for (const StaticStep::StepParticipant &part : steps[number].participants)
        if (part.component == component)
          moves.emplace_back(number, part);
    auto mayCut = [&](unsigned number) {
      const StaticStep &step = steps[number];
      uint32_t leader = step.participants.front().component;
      return !reductions.eagerSteps[number] &&
             component == (system.components[leader].isBuffer ? step.reader.value_or(leader) : leader);
    };
    stable_sort(moves, [&](const auto &a, const auto &b) {
      return std::pair(mayCut(a.first), conflicts[a.first]) < std::pair(mayCut(b.first), conflicts[b.first]);
    });
    LocationReachability paths(system.components[component].locations.size());
    for (auto [number, move] : moves)
      if (mayCut(number) && paths.closesCycle(move))
        advances[number] = mayRecur[number] = false;
      else
        paths.addMove(move);
    for (auto [number, move] : moves)
      if (!paths.closesCycle(move))
        mayRecur.reset(number);
  }
  return advances;
}

//===----------------------------------------------------------------------===//
// Facts
//===----------------------------------------------------------------------===//

StepDependencies::StepDependencies(const StepTable &table, const StepReductions &reductions)
    : steps(reductions.steps.size()), stepsByLocation(table.locationRules.size()), code(table.layout, {}) {
  DenseMap<Term, uint32_t> numbers;
  std::vector<BitVector> reads;
  auto factOf = [&](Term term, const StaticStep &source) {
    SystemStep test;
    test.guard = term;
    auto [entry, isNew] = numbers.try_emplace(term, guardConjuncts.size());
    if (isNew) {
      GuardConjunct &condition = guardConjuncts.emplace_back(GuardConjunct{code.compileTerm(term), {}});
      condition.readBits.resize(table.layout.words());
      reads.emplace_back(source.access.reads.size());
      for (VariableId id : variablesOf(term))
        for (const BitField &field : table.layout.fieldsOf(id))
          condition.readBits[field.word] |= field.mask;
    }
    reads[entry->second] |= reductions.slots->accessOf(test, source.variableBounds).reads;
    return static_cast<uint32_t>(stepsByLocation.size() + entry->second);
  };
  for (auto [number, source, step] : enumerate(reductions.steps, steps)) {
    step.rule = table.ruleOf(source);
    step.isAdvancing = (*reductions.advancingSteps)[number] && countValues(source.step.inputs) != 0;
    for (auto [component, from, to] : source.participants) {
      step.requiredFacts.push_back(table.locationIndexOf(component, from));
      if (from != to && !source.leadsToError)
        step.enabledFacts.push_back(table.locationIndexOf(component, to));
    }
    stepsByLocation[step.requiredFacts.front()].push_back(number);
    Term guard = source.step.guard;
    for (Term part : guard->op() == TermOp::And ? guard->operands() : ArrayRef(guard))
      if (mentionsInputs(part))
        step.isAdvancing = false;
      else if (!isConstant(part))
        step.requiredFacts.push_back(factOf(part, source));
  }
  for (auto [number, source, step] : enumerate(reductions.steps, steps)) {
    for (auto [condition, slots] : enumerate(reads))
      if (source.access.writes.anyCommon(slots))
        step.enabledFacts.push_back(stepsByLocation.size() + condition);
    // Treat the steps of one rule as conflicting, because they are always generated together.
    for (uint32_t other = 0; other < number; ++other)
      if (step.rule == steps[other].rule || mayConflictWhileCoenabled(source, reductions.steps[other])) {
        step.conflicts.push_back(other);
        steps[other].conflicts.push_back(number);
      }
  }
}

//===----------------------------------------------------------------------===//
// Sets
//===----------------------------------------------------------------------===//

PersistentSteps::PersistentSteps(const StepTable &steps, const StepDependencies &shared)
    : table(steps), dependencies(shared), machine(steps.layout), conjunctHolds(shared.guardConjuncts.size()),
      groupBitOfStep(shared.steps.size()),
      factReachableWithout(shared.stepsByLocation.size() + shared.guardConjuncts.size()),
      stepReachableWithout(shared.steps.size()) {}

/// Finds the enabled steps of a state, and initializes `factReachableWithout` with the facts that hold in the state.
void PersistentSteps::findEnabledSteps(const uint64_t *state) {
  size_t words = table.layout.words(), locationCount = dependencies.stepsByLocation.size();
  machine.load(dependencies.code, state, nullptr);
  for (size_t i = 0; i < conjunctHolds.size(); ++i) {
    uint64_t changed = previousState.empty();
    for (size_t w = 0; w < previousState.size(); ++w)
      changed |= (previousState[w] ^ state[w]) & dependencies.guardConjuncts[i].readBits[w];
    if (changed != 0)
      conjunctHolds[i] = machine.holds(dependencies.guardConjuncts[i].compiledTerm);
    factReachableWithout[locationCount + i] = conjunctHolds[i] ? AllGroups : 0;
  }
  previousState.assign(state, state + words);
  std::fill_n(factReachableWithout.begin(), locationCount, 0);
  for (uint32_t component = 0; component < table.layout.locationFields.size(); ++component)
    factReachableWithout[table.locationIndexIn(component, state)] = AllGroups;
  for (uint32_t step : enabledSteps)
    groupBitOfStep[step] = 0;
  enabledSteps.clear();
  for (uint32_t component : table.leadingComponents)
    for (uint32_t step : dependencies.stepsByLocation[table.locationIndexIn(component, state)])
      if (all_of(dependencies.steps[step].requiredFacts,
                 [&](uint32_t fact) { return factReachableWithout[fact] != 0; }))
        enabledSteps.push_back(step);
}

/// Partitions the enabled steps into the connected components of their conflicts. The 64th group takes all that remain.
/// Returns true if there are several groups, and one of them has a step that satisfies the cycle proviso.
bool PersistentSteps::findConflictGroups() {
  conflictGroups.clear();
  for (uint32_t step : enabledSteps)
    groupBitOfStep[step] = AllGroups;
  for (uint32_t first : enabledSteps) {
    if (groupBitOfStep[first] != AllGroups)
      continue;
    if (conflictGroups.size() < 64)
      conflictGroups.emplace_back();
    GroupMask bit = groupBitOfStep[first] = GroupMask(1) << (conflictGroups.size() - 1);
    for (worklist.assign(1, first); !worklist.empty();) {
      const StepDependencies::Step &step = dependencies.steps[worklist.back()];
      worklist.pop_back();
      ++conflictGroups.back().stepCount;
      conflictGroups.back().hasAdvancingStep |= step.isAdvancing;
      for (uint32_t other : step.conflicts)
        if (groupBitOfStep[other] == AllGroups) {
          groupBitOfStep[other] = bit;
          worklist.push_back(other);
        }
    }
  }
  return conflictGroups.size() > 1 && any_of(conflictGroups, std::mem_fn(&ConflictGroup::hasAdvancingStep));
}

void PersistentSteps::findStepsReachableOutside() {
  std::fill(stepReachableWithout.begin(), stepReachableWithout.end(), 0);
  for (GroupMask added = AllGroups; added != 0;) {
    added = 0;
    for (size_t i = 0; i < stepReachableWithout.size(); ++i) {
      const StepDependencies::Step &step = dependencies.steps[i];
      GroupMask more = ~groupBitOfStep[i] & ~stepReachableWithout[i];
      for (uint32_t fact : step.requiredFacts)
        more &= factReachableWithout[fact];
      if (more == 0)
        continue;
      stepReachableWithout[i] |= more;
      for (uint32_t fact : step.enabledFacts) {
        added |= more & ~factReachableWithout[fact];
        factReachableWithout[fact] |= more;
      }
    }
  }
}

PersistentSteps::GroupMask PersistentSteps::smallestPersistentUnion() {
  GroupMask used = maskTrailingOnes<GroupMask>(conflictGroups.size());
  for (uint32_t step : enabledSteps) {
    GroupMask &required = conflictGroups[countr_zero(groupBitOfStep[step])].requiredGroups;
    required |= groupBitOfStep[step];
    for (uint32_t other : dependencies.steps[step].conflicts)
      if (GroupMask blockers = ~stepReachableWithout[other] & used; (blockers & required) == 0)
        required |= blockers == 0 ? AllGroups : blockers & -blockers;
  }
  GroupMask best = 0;
  size_t least = enabledSteps.size();
  for (size_t first = 0; first < conflictGroups.size() && least > 1; ++first) {
    if (!conflictGroups[first].hasAdvancingStep)
      continue;
    GroupMask closure = GroupMask(1) << first, done = 0;
    size_t size = 0;
    while (closure != done && closure != AllGroups && size < least) {
      int next = countr_zero(closure & ~done);
      done |= GroupMask(1) << next;
      closure |= conflictGroups[next].requiredGroups;
      size += conflictGroups[next].stepCount;
    }
    if (closure == done && size < least) {
      best = closure;
      least = size;
    }
  }
  return best;
}

/// Checks the result for an assertion: the chosen groups have a step that satisfies the cycle proviso, and no run
/// without their steps reaches a conflicting step. It computes its own fixpoint, independent of
/// findStepsReachableOutside().
bool PersistentSteps::isPersistent(GroupMask chosen, const uint64_t *state) const {
  BitVector mayHold(factReachableWithout.size()), mayBeTaken(dependencies.steps.size());
  for (uint32_t component = 0; component < table.layout.locationFields.size(); ++component)
    mayHold.set(table.locationIndexIn(component, state));
  for (auto [number, holds] : enumerate(conjunctHolds))
    mayHold[dependencies.stepsByLocation.size() + number] = holds != 0;
  auto isChosen = [&](uint32_t step) { return (groupBitOfStep[step] & chosen) != 0; };
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (auto [number, step] : enumerate(dependencies.steps)) {
      if (mayBeTaken[number] || isChosen(number) ||
          !all_of(step.requiredFacts, [&](uint32_t fact) { return mayHold.test(fact); }))
        continue;
      if (any_of(step.conflicts, isChosen))
        return false;
      mayBeTaken.set(number);
      for (uint32_t fact : step.enabledFacts)
        mayHold.set(fact);
      hasGrown = true;
    }
  return any_of(enabledSteps, [&](uint32_t step) { return isChosen(step) && dependencies.steps[step].isAdvancing; });
}

ArrayRef<uint32_t> PersistentSteps::choosePersistentSet(const uint64_t *state) {
  chosenRules.clear();
  findEnabledSteps(state);

  if (!findConflictGroups())
    return {};
  findStepsReachableOutside();
  GroupMask chosen = smallestPersistentUnion();
  assert((chosen == 0 || !hasExpensiveChecks() || isPersistent(chosen, state)) && "no postponed step affects the set");
  for (uint32_t step : enabledSteps)
    if ((groupBitOfStep[step] & chosen) != 0 &&
        (chosenRules.empty() || chosenRules.back() != dependencies.steps[step].rule))
      chosenRules.push_back(dependencies.steps[step].rule);
  return chosenRules;
}

} // namespace tenon
