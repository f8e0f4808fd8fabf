//===- PersistentSteps.cpp - Persistent sets of compiled steps ------------===//

#include "PersistentSteps.h"

#include "StepReductions.h"

#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

/// Returns true if the two steps conflict, and their locations allow both to be enabled at once.
static bool mayCollide(const StaticStep &a, const StaticStep &b) {
  for (const StaticStep::Part &one : a.parts)
    for (const StaticStep::Part &other : b.parts)
      if (one.component == other.component && one.from != other.from)
        return false;
  return a.access.conflictsWith(b.access);
}

//===----------------------------------------------------------------------===//
// Advancing steps
//===----------------------------------------------------------------------===//

namespace {

/// The reflexive transitive closure of some moves between the locations of one component.
class LocationPaths {
public:
  explicit LocationPaths(size_t count) : targets(count, BitVector(count)) {
    for (auto [location, set] : enumerate(targets))
      set.set(location);
  }
  bool closesCycle(const StaticStep::Part &move) const { return targets[move.to][move.from]; }
  void add(const StaticStep::Part &move) {
    if (!targets[move.from][move.to])
      for (BitVector &set : targets)
        if (set[move.from])
          set |= targets[move.to];
  }

private:
  std::vector<BitVector> targets;
};

} // namespace

/// Breaks the cycles in the control graph of one component at a time. A step that is on no remaining cycle of one of its
/// components cannot repeat forever, so it is ignored for the later components.
BitVector findAdvancingSteps(const ProgramSystem &system, const StepReductions &reductions) {
  ArrayRef<StaticStep> steps = reductions.steps;
  BitVector advances(steps.size(), true), mayRecur(steps.size());
  if (!reductions.canFail)
    return advances;
  auto count = static_cast<uint32_t>(system.components.size());
  std::vector<size_t> conflicts(steps.size());
  for (auto [number, step] : enumerate(steps)) {
    mayRecur[number] = !step.fails;
    if (step.parts.front().component == count)
      advances[number] = mayRecur[number] = false;
    for (size_t other = 0; other < number; ++other)
      if (step.parts.front().component != steps[other].parts.front().component && mayCollide(step, steps[other])) {
        ++conflicts[number];
        ++conflicts[other];
      }
  }
  for (uint32_t component = 0; component < count; ++component) {
    std::vector<std::pair<unsigned, StaticStep::Part>> moves;
    for (unsigned number : mayRecur.set_bits())
      for (const StaticStep::Part &part : steps[number].parts)
        if (part.component == component)
          moves.emplace_back(number, part);
    auto mayCut = [&](unsigned number) {
      const StaticStep &step = steps[number];
      uint32_t leader = step.parts.front().component;
      return !reductions.isEager[number] &&
             component == (system.components[leader].isBuffer ? step.reader.value_or(leader) : leader);
    };
    stable_sort(moves, [&](const auto &a, const auto &b) {
      return std::pair(mayCut(a.first), conflicts[a.first]) < std::pair(mayCut(b.first), conflicts[b.first]);
    });
    LocationPaths paths(system.components[component].locations.size());
    for (auto [number, move] : moves)
      if (mayCut(number) && paths.closesCycle(move))
        advances[number] = mayRecur[number] = false;
      else
        paths.add(move);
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
    : steps(reductions.steps.size()), stepsByStation(table.stations.size()), code(table.layout, {}) {
  DenseMap<Term, uint32_t> numbers;
  std::vector<BitVector> reads;
  auto factOf = [&](Term term, const StaticStep &source) {
    SystemStep test;
    test.guard = term;
    auto [entry, isNew] = numbers.try_emplace(term, conditions.size());
    if (isNew) {
      Condition &condition = conditions.emplace_back(Condition{code.add(term), {}});
      condition.bits.resize(table.layout.words());
      reads.emplace_back(source.access.reads.size());
      for (VariableId id : variablesOf(term))
        for (const BitField &field : table.layout.cellsOf(id))
          condition.bits[field.word] |= field.mask;
    }
    reads[entry->second] |= reductions.slots->accessOf(test, source.bounds).reads;
    return static_cast<uint32_t>(stepsByStation.size() + entry->second);
  };
  for (auto [number, source, step] : enumerate(reductions.steps, steps)) {
    step.rule = table.ruleOf(source);
    step.advances = (*reductions.advances)[number] && countValues(source.step.inputs) != 0;
    for (auto [component, from, to] : source.parts) {
      step.requiredFacts.push_back(table.stationNumber(component, from));
      if (from != to && !source.fails)
        step.enabledFacts.push_back(table.stationNumber(component, to));
    }
    stepsByStation[step.requiredFacts.front()].push_back(number);
    Term guard = source.step.guard;
    for (Term part : guard->op() == TermOp::And ? guard->operands() : ArrayRef(guard))
      if (mentionsInputs(part))
        step.advances = false;
      else if (!isConstant(part))
        step.requiredFacts.push_back(factOf(part, source));
  }
  for (auto [number, source, step] : enumerate(reductions.steps, steps)) {
    for (auto [condition, slots] : enumerate(reads))
      if (source.access.writes.anyCommon(slots))
        step.enabledFacts.push_back(stepsByStation.size() + condition);
    // Treat the steps of one rule as conflicting, because they are always generated together.
    for (uint32_t other = 0; other < number; ++other)
      if (step.rule == steps[other].rule || mayCollide(source, reductions.steps[other])) {
        step.conflicts.push_back(other);
        steps[other].conflicts.push_back(number);
      }
  }
}

//===----------------------------------------------------------------------===//
// Sets
//===----------------------------------------------------------------------===//

PersistentSteps::PersistentSteps(const StepTable &steps, const StepDependencies &shared)
    : table(steps), facts(shared), machine(steps.layout), conditions(shared.conditions.size()),
      seedOfStep(shared.steps.size()), reachable(shared.stepsByStation.size() + shared.conditions.size()),
      possible(shared.steps.size()) {}

/// Finds the enabled steps of a state, and initializes `factReachableWithout` with the facts that hold in the state.
void PersistentSteps::findEnabled(const uint64_t *state) {
  size_t words = table.layout.words(), stations = facts.stepsByStation.size();
  machine.load(facts.code, state, nullptr);
  for (size_t i = 0; i < conditions.size(); ++i) {
    uint64_t changed = last.empty();
    for (size_t w = 0; w < last.size(); ++w)
      changed |= (last[w] ^ state[w]) & facts.conditions[i].bits[w];
    if (changed != 0)
      conditions[i] = machine.holds(facts.conditions[i].root);
    reachable[stations + i] = conditions[i] ? All : 0;
  }
  last.assign(state, state + words);
  std::fill_n(reachable.begin(), stations, 0);
  for (uint32_t component = 0; component < table.layout.locations.size(); ++component)
    reachable[table.stationOf(component, state)] = All;
  for (uint32_t step : enabled)
    seedOfStep[step] = 0;
  enabled.clear();
  for (uint32_t component : table.leadingComponents)
    for (uint32_t step : facts.stepsByStation[table.stationOf(component, state)])
      if (all_of(facts.steps[step].requiredFacts, [&](uint32_t fact) { return reachable[fact] != 0; }))
        enabled.push_back(step);
}

/// Partitions the enabled steps into the connected components of their conflicts. The 64th group takes all that remain.
/// Returns true if there are several groups, and one of them has a step that satisfies the cycle proviso.
bool PersistentSteps::findSeeds() {
  seeds.clear();
  for (uint32_t step : enabled)
    seedOfStep[step] = All;
  for (uint32_t first : enabled) {
    if (seedOfStep[first] != All)
      continue;
    if (seeds.size() < 64)
      seeds.emplace_back();
    Seeds bit = seedOfStep[first] = Seeds(1) << (seeds.size() - 1);
    for (pending.assign(1, first); !pending.empty();) {
      const StepDependencies::Step &step = facts.steps[pending.back()];
      pending.pop_back();
      ++seeds.back().size;
      seeds.back().advances |= step.advances;
      for (uint32_t other : step.conflicts)
        if (seedOfStep[other] == All) {
          seedOfStep[other] = bit;
          pending.push_back(other);
        }
    }
  }
  return seeds.size() > 1 && any_of(seeds, std::mem_fn(&Seed::advances));
}

void PersistentSteps::findPossible() {
  std::fill(possible.begin(), possible.end(), 0);
  for (Seeds added = All; added != 0;) {
    added = 0;
    for (size_t i = 0; i < possible.size(); ++i) {
      const StepDependencies::Step &step = facts.steps[i];
      Seeds more = ~seedOfStep[i] & ~possible[i];
      for (uint32_t fact : step.requiredFacts)
        more &= reachable[fact];
      if (more == 0)
        continue;
      possible[i] |= more;
      for (uint32_t fact : step.enabledFacts) {
        added |= more & ~reachable[fact];
        reachable[fact] |= more;
      }
    }
  }
}

PersistentSteps::Seeds PersistentSteps::smallestClosure() {
  Seeds used = maskTrailingOnes<Seeds>(seeds.size());
  for (uint32_t step : enabled) {
    Seeds &required = seeds[countr_zero(seedOfStep[step])].required;
    required |= seedOfStep[step];
    for (uint32_t other : facts.steps[step].conflicts)
      if (Seeds blockers = ~possible[other] & used; (blockers & required) == 0)
        required |= blockers == 0 ? All : blockers & -blockers;
  }
  Seeds best = 0;
  size_t least = enabled.size();
  for (size_t first = 0; first < seeds.size() && least > 1; ++first) {
    if (!seeds[first].advances)
      continue;
    Seeds closure = Seeds(1) << first, done = 0;
    size_t size = 0;
    while (closure != done && closure != All && size < least) {
      int next = countr_zero(closure & ~done);
      done |= Seeds(1) << next;
      closure |= seeds[next].required;
      size += seeds[next].size;
    }
    if (closure == done && size < least) {
      best = closure;
      least = size;
    }
  }
  return best;
}

/// Checks the result for an assertion: the chosen groups have a step that satisfies the cycle proviso, and no run without
/// their steps reaches a conflicting step. It computes its own fixpoint, independent of findStepsReachableOutside().
bool PersistentSteps::isPersistent(Seeds chosen, const uint64_t *state) const {
  BitVector mayHold(reachable.size()), mayBeTaken(facts.steps.size());
  for (uint32_t component = 0; component < table.layout.locations.size(); ++component)
    mayHold.set(table.stationOf(component, state));
  for (auto [number, holds] : enumerate(conditions))
    mayHold[facts.stepsByStation.size() + number] = holds != 0;
  auto isChosen = [&](uint32_t step) { return (seedOfStep[step] & chosen) != 0; };
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (auto [number, step] : enumerate(facts.steps)) {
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
  return any_of(enabled, [&](uint32_t step) { return isChosen(step) && facts.steps[step].advances; });
}

ArrayRef<uint32_t> PersistentSteps::choose(const uint64_t *state) {
  rules.clear();
  findEnabled(state);

  if (!findSeeds())
    return {};
  findPossible();
  Seeds chosen = smallestClosure();
  assert((chosen == 0 || !hasExpensiveChecks() || isPersistent(chosen, state)) && "no postponed step affects the set");
  for (uint32_t step : enabled)
    if ((seedOfStep[step] & chosen) != 0 && (rules.empty() || rules.back() != facts.steps[step].rule))
      rules.push_back(facts.steps[step].rule);
  return rules;
}

} // namespace tenon
