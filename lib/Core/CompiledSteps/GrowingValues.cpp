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
#include "tenon/Support/WorkMeter.h"

#include "llvm/Support/Allocator.h"

#include <queue>
#include <random>

using namespace llvm;

namespace tenon {

namespace {

class GrowthSearch {
public:
  GrowthSearch(const ProgramSystem &system, StateRoom room);
  const CompiledSteps &searched() const { return steps; }
  std::optional<GrowingVariable> run(const Budget &budget);
  /// Returns the values that each variable without a small domain had. Valid only if none of them is reset when dead.
  std::map<VariableId, std::set<int64_t>> valuesSeen() const;

private:
  struct Watched {
    VariableId variable;
    std::vector<BitField> cells; ///< The variable's bit fields, except those of width 0.
    DenseSet<int64_t> values{};
    int64_t magnitude = 0;
    size_t lastNewValueAt = 0; ///< The number of the last state in which the variable had a new value.
  };
  struct State {
    const uint64_t *words;
    int age; ///< The number of steps since some variable had a new value.
    bool isExpanded = false;
  };

  void add(ArrayRef<uint64_t> words, int age);
  State &takeNext(bool goesDeep);

  CompiledSteps steps;
  PackedLayout layout;
  std::vector<Watched> watched;
  BumpPtrAllocator memory;
  DenseSet<uint64_t> known;
  std::vector<State> states;
  std::vector<uint32_t> deepest;
  std::priority_queue<std::pair<int, uint32_t>> youngest;
  size_t lastNewValueAt = 0, mostValues = 0;
};

} // namespace

static StepPlan planWithRoom(const ProgramSystem &system, StateRoom room) {
  StepPlan plan = planSteps(system, {});
  plan.room = room;
  return plan;
}

GrowthSearch::GrowthSearch(const ProgramSystem &system, StateRoom room)
    : steps(system, planWithRoom(system, room), /*stopsAtViolation=*/false), layout(system, room, {}, {}) {
  for (auto [id, variable] : enumerate(system.variables))
    if (!smallDomainOf(variable)) {
      watched.push_back({static_cast<VariableId>(id), layout.cellsOf(id).vec()});
      std::erase_if(watched.back().cells, [](const BitField &cell) { return cell.mask == 0; });
    }
}

void GrowthSearch::add(ArrayRef<uint64_t> words, int age) {
  uint64_t hash = 0;
  for (uint64_t word : words)
    hash = splitMix64(hash + word + 1);
  if (!known.insert(hash >> 1).second)
    return;
  words = words.copy(memory);
  for (Watched &each : watched)
    for (const BitField &cell : each.cells)
      // Ignore the least value, which a dead variable is reset to.
      if (int64_t value = cell.get(words.data()); value != cell.domain.low && each.values.insert(value).second) {
        each.magnitude = std::max(each.magnitude, std::abs(value));
        lastNewValueAt = each.lastNewValueAt = states.size();
        mostValues = std::max<size_t>(mostValues, each.values.size());
        age = 0;
      }
  deepest.push_back(states.size());
  youngest.emplace(-age, states.size());
  states.push_back({words.data(), age});
}

GrowthSearch::State &GrowthSearch::takeNext(bool goesDeep) {
  while (true) {
    State &state = states[goesDeep ? deepest.back() : youngest.top().second];
    goesDeep ? deepest.pop_back() : youngest.pop();
    if (!std::exchange(state.isExpanded, true))
      return state;
  }
}

std::optional<GrowingVariable> GrowthSearch::run(const Budget &budget) {
  constexpr size_t MaxValues = 1 << 14, FewValues = 256, LeastStates = 30'000, MaxStates = 1 << 20, MaxWords = 1 << 24;
  constexpr size_t Turn = 256, Patience = 2;
  constexpr Work WorkOfSuccessor = 200;
  if (watched.empty())
    return std::nullopt;
  size_t words = layout.words(), room = std::min(MaxStates, MaxWords / words);
  std::unique_ptr<NextState::Generator> generator = steps.generator();
  SuccessorBuffer successors(words);
  std::minstd_rand random;
  WorkMeter meter(budget);
  add(std::vector<uint64_t>(words), 0);
  for (size_t done = 0; mostValues <= MaxValues && states.size() < room && !steps.isIncomplete(); ++done) {
    if (done == states.size() ||
        states.size() > LeastStates + std::min(Patience * lastNewValueAt, MaxStates / FewValues * mostValues) ||
        !meter.spend(WorkOfSuccessor * successors.size() + std::exchange(successors.reductionWork, 0)))
      return std::nullopt;
    State state = takeNext(done / Turn % 2 == 0);
    successors.clear();
    generator->expand(state.words, successors);
    for (size_t i = 0, first = random(); i < successors.size(); ++i)
      if (size_t chosen = (first + i) % successors.size(); !successors.isError(chosen))
        add({successors.vector(chosen), words}, state.age + 1);
  }
  bool overflows = steps.isIncomplete();
  // Prefer a user-visible variable to a scratch variable, which only copies its values.
  const Watched &worst = *std::ranges::max_element(watched, {}, [&](const Watched &each) {
    int64_t weight = overflows ? each.magnitude + 1 : each.values.size();
    return layout.variables[each.variable].isScratch ? weight : 2 * weight;
  });
  if (!overflows && (mostValues <= FewValues || Patience * worst.lastNewValueAt < states.size()))
    return std::nullopt;
  return GrowingVariable{worst.variable, worst.values.size(), overflows};
}

std::map<VariableId, std::set<int64_t>> GrowthSearch::valuesSeen() const {
  std::map<VariableId, std::set<int64_t>> values;
  for (const Watched &each : watched) {
    std::set<int64_t> &own = values[each.variable];
    for (const State &state : drop_begin(states)) // Skip the artificial start state.
      for (const BitField &cell : each.cells)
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
    DataValue unset = leastValue(variable);
    if (!variable.low)
      unset.elements.edit().assign(unset.elements.size(),
                                   Rational(DynamicAPInt(FiniteStates::domainOf(variable)->low)));
    variable.initial = constantOf(*system.terms, unset);
  }
  for (ListRoom room;;) {
    GrowthSearch search(system, room.stateRoom());
    search.run(budget);
    if (!room.growIfOutgrown(search.searched()))
      return search.valuesSeen();
  }
}

std::optional<GrowingVariable> findGrowingVariable(const ProgramSystem &system, const Budget &budget) {
  for (ListRoom room;;) {
    GrowthSearch search(system, room.stateRoom());
    std::optional<GrowingVariable> found = search.run(budget);
    if (!room.growIfOutgrown(search.searched()))
      return found;
  }
}

} // namespace tenon
