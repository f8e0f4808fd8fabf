//===- GrowingValues.cpp - Detecting unbounded variables ------------------===//
//
// Two search orders alternate. A random depth-first search gets through long iterations of a loop. The other order
// stays near the states in which a value was new, and so remains in a loop that most steps would leave.
//
//===----------------------------------------------------------------------===//

#include "tenon/Core/CompiledSteps/GrowingValues.h"

#include "PackedLayout.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/Search/Walkable.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/Support/Allocator.h"

#include <queue>
#include <random>

using namespace llvm;

namespace tenon {

namespace {

class GrowthSearch {
public:
  GrowthSearch(const ProgramSystem &system, ReservedCapacity room);
  const CompiledSteps &compiledSteps() const { return steps; }
  std::optional<GrowingVariable> run(const Budget &budget);
  /// Returns the values that each variable without a small domain had. Valid only if none of them is reset when dead.
  std::map<VariableId, std::set<int64_t>> valuesSeen() const;

private:
  struct WatchedVariable {
    VariableId variable;
    std::vector<BitField> fields; ///< The variable's bit fields, except those of width 0.
    DenseSet<int64_t> values{};
    int64_t maxAbsoluteValue = 0;
    size_t lastNewValueAt = 0; ///< The number of the last state in which the variable had a new value.
  };
  struct State {
    const uint64_t *words;
    int stepsSinceNewValue; ///< The number of steps since some variable had a new value.
    bool isExpanded = false;
  };

  void addState(ArrayRef<uint64_t> words, int age);
  State &popUnexpandedState(bool goesDeep);

  CompiledSteps steps;
  PackedLayout layout;
  std::vector<WatchedVariable> watchedVariables;
  BumpPtrAllocator allocator;
  DenseSet<uint64_t> visitedHashes;
  std::vector<State> states;
  std::vector<uint32_t> depthFirstStack;
  std::priority_queue<std::pair<int, uint32_t>> queueByNovelty;
  size_t lastNewValueAt = 0, maxDistinctValues = 0;
};

} // namespace

static StepPlan planWithCapacity(const ProgramSystem &system, ReservedCapacity room) {
  StepPlan plan = planSteps(system, {});
  plan.reservedCapacity = room;
  return plan;
}

GrowthSearch::GrowthSearch(const ProgramSystem &system, ReservedCapacity room)
    : steps(system, planWithCapacity(system, room), /*stopsAtViolation=*/false), layout(system, room, {}, {}) {
  for (auto [id, variable] : enumerate(system.variables))
    if (!smallDomainOf(variable)) {
      watchedVariables.push_back({static_cast<VariableId>(id), layout.fieldsOf(id).vec()});
      std::erase_if(watchedVariables.back().fields, [](const BitField &cell) { return cell.mask == 0; });
    }
}

void GrowthSearch::addState(ArrayRef<uint64_t> words, int age) {
  uint64_t hash = 0;
  for (uint64_t word : words)
    hash = splitMix64(hash + word + 1);
  if (!visitedHashes.insert(hash >> 1).second)
    return;
  words = words.copy(allocator);
  for (WatchedVariable &each : watchedVariables)
    for (const BitField &cell : each.fields)
      // Ignore the least value, which a dead variable is reset to.
      if (int64_t value = cell.get(words.data()); value != cell.domain.low && each.values.insert(value).second) {
        each.maxAbsoluteValue = std::max(each.maxAbsoluteValue, std::abs(value));
        lastNewValueAt = each.lastNewValueAt = states.size();
        maxDistinctValues = std::max<size_t>(maxDistinctValues, each.values.size());
        age = 0;
      }
  depthFirstStack.push_back(states.size());
  queueByNovelty.emplace(-age, states.size());
  states.push_back({words.data(), age});
}

GrowthSearch::State &GrowthSearch::popUnexpandedState(bool goesDeep) {
  while (true) {
    State &state = states[goesDeep ? depthFirstStack.back() : queueByNovelty.top().second];
    goesDeep ? depthFirstStack.pop_back() : queueByNovelty.pop();
    if (!std::exchange(state.isExpanded, true))
      return state;
  }
}

std::optional<GrowingVariable> GrowthSearch::run(const Budget &budget) {
  if (watchedVariables.empty())
    return std::nullopt;
  size_t words = layout.words(), room = std::min(tuning::MaxGrowthSearchStates, tuning::MaxGrowthSearchWords / words);
  std::unique_ptr<NextState::Generator> generator = steps.generator();
  SuccessorBuffer successors(words);
  std::minstd_rand random;
  WorkMeter meter(budget);
  addState(std::vector<uint64_t>(words), 0);
  for (size_t done = 0;
       maxDistinctValues <= tuning::MaxGrowthSearchValues && states.size() < room && !steps.isIncomplete(); ++done) {
    if (done == states.size() ||
        states.size() >
            tuning::MinGrowthSearchStates +
                std::min(tuning::GrowthSearchPatienceFactor * lastNewValueAt,
                         tuning::MaxGrowthSearchStates / tuning::MaxValuesOfSteadyVariable * maxDistinctValues) ||
        !meter.spend(tuning::WorkOfGrowthSearchSuccessor * successors.size() +
                     std::exchange(successors.reductionWork, 0)))
      return std::nullopt;
    State state = popUnexpandedState(done / tuning::GrowthSearchStatesPerTurn % 2 == 0);
    successors.clear();
    generator->expand(state.words, successors);
    for (size_t i = 0, first = random(); i < successors.size(); ++i)
      if (size_t chosen = (first + i) % successors.size(); !successors.isError(chosen))
        addState({successors.vector(chosen), words}, state.stepsSinceNewValue + 1);
  }
  bool overflows = steps.isIncomplete();
  // Prefer a user-visible variable to a scratch variable, which only copies its values.
  const WatchedVariable &worst = *std::ranges::max_element(watchedVariables, {}, [&](const WatchedVariable &each) {
    int64_t weight = overflows ? each.maxAbsoluteValue + 1 : each.values.size();
    return layout.variables[each.variable].isScratch ? weight : 2 * weight;
  });
  if (!overflows && (maxDistinctValues <= tuning::MaxValuesOfSteadyVariable ||
                     tuning::GrowthSearchPatienceFactor * worst.lastNewValueAt < states.size()))
    return std::nullopt;
  return GrowingVariable{worst.variable, worst.values.size(), overflows};
}

std::map<VariableId, std::set<int64_t>> GrowthSearch::valuesSeen() const {
  std::map<VariableId, std::set<int64_t>> values;
  for (const WatchedVariable &each : watchedVariables) {
    std::set<int64_t> &own = values[each.variable];
    for (const State &state : drop_begin(states)) // Skip the artificial start state.
      for (const BitField &cell : each.fields)
        if (int64_t value = cell.get(state.words); value != cell.domain.low || layout.variables[each.variable].low)
          own.insert(value);
  }
  return values;
}

std::map<VariableId, std::set<int64_t>> sampleValues(ProgramSystem system, const Budget &budget) {
  for (auto [id, variable] : enumerate(system.variables)) {
    if (smallDomainOf(variable))
      continue;
    system.observed.push_back(static_cast<VariableId>(id));
    if (variable.initial)
      continue;
    DataValue unset = valueNearestZero(variable);
    if (!variable.low)
      unset.elements.edit().assign(unset.elements.size(),
                                   Rational(DynamicAPInt(FiniteStates::domainOf(variable)->low)));
    variable.initial = constantOf(*system.terms, unset);
  }
  for (ListRoom room;;) {
    GrowthSearch search(system, room.reservedCapacity());
    search.run(budget);
    if (!room.growIfOutgrown(search.compiledSteps()))
      return search.valuesSeen();
  }
}

std::optional<GrowingVariable> findGrowingVariable(const ProgramSystem &system, const Budget &budget) {
  for (ListRoom room;;) {
    GrowthSearch search(system, room.reservedCapacity());
    std::optional<GrowingVariable> found = search.run(budget);
    if (!room.growIfOutgrown(search.compiledSteps()))
      return found;
  }
}

} // namespace tenon
