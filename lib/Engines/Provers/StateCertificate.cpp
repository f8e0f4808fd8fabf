//===- StateCertificate.cpp - Certifies a search by revisiting all states -===//

#include "tenon/Engines/Provers/ProgramCertificate.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/Allocator.h"

#include <cstring>
#include <deque>
#include <map>

using namespace llvm;

namespace tenon {

bool hasFewInputs(const ProgramSystem &system, uint64_t few) {
  DenseMap<LabelId, unsigned> users;
  for (const Program &component : system.components)
    for (LabelId channel : component.channels)
      ++users[channel];
  return all_of(system.components, [&](const Program &component) {
    return all_of(component.transitions, [&](const ProgramTransition &t) {
      return users.lookup(t.action.label) != 1 || countValues(t.action.inputs) <= few;
    });
  });
}

namespace {

class StateChecker {
public:
  StateChecker(const ProgramSystem &source, ReachabilityGoal asked, const Budget &limits);
  std::optional<bool> run();

private:
  bool isLive(const Place &place, VariableId id) const {
    uint32_t owner = system.variables[id].component;
    return isReadByMonitor[id] || (place[owner] != ErrorLocation && liveVariablesAt[owner][place[owner]][id]);
  }
  void enqueueIfNew(const ConcreteState &state);
  void addInitialStates();
  void loadState(StringRef key);
  ArrayRef<SystemStep> stepsAt(const Place &place);
  bool addSuccessors();

  const ProgramSystem &system;
  ReachabilityGoal goal;
  const Budget &budget;
  PlacesOfRest validEndStates{system};
  BitVector isReadByMonitor;
  std::vector<std::vector<BitVector>> liveVariablesAt;
  StringSet<BumpPtrAllocator> visitedStates;
  std::deque<StringRef> queue;
  std::map<Place, std::vector<SystemStep>> stepCache;
  ConcreteState currentState;
  uint64_t unchargedMoveCount = 0;
};

} // namespace

StateChecker::StateChecker(const ProgramSystem &source, ReachabilityGoal asked, const Budget &limits)
    : system(source), goal(asked), budget(limits),
      isReadByMonitor(source.variables.size()), currentState{initialPlace(source), {}} {
  for (uint32_t component = 0; component < system.components.size(); ++component)
    liveVariablesAt.push_back(liveVariables(system, component));
  if (system.monitor)
    for (const ProgramTransition &transition : system.monitor->program.transitions)
      for (VariableId id : transition.action.variablesRead())
        isReadByMonitor.set(id);
  for (const ProgramVariable &variable : system.variables)
    currentState.values.push_back(variable.initial ? evaluate(variable.initial, nullptr) : valueNearestZero(variable));
}

/// Queues a state if it is new. Its key consists of the locations and the values of the live variables.
void StateChecker::enqueueIfNew(const ConcreteState &state) {
  SmallVector<uint32_t, 64> numbers(state.place.begin(), state.place.end());
  for (auto [id, value] : enumerate(state.values))
    if (isLive(state.place, id))
      for (const Rational &number : value.elements)
        numbers.push_back(static_cast<uint32_t>(static_cast<int64_t>(number.numerator)));
  auto [entry, isNew] =
      visitedStates.insert({reinterpret_cast<const char *>(numbers.data()), numbers.size() * sizeof(uint32_t)});
  if (isNew)
    queue.push_back(entry->getKey());
}

/// Loads the state with this key into `currentState`. Dead variables keep their previous values.
void StateChecker::loadState(StringRef key) {
  auto next = [at = key.data()]() mutable {
    int32_t number = 0;
    std::memcpy(&number, std::exchange(at, at + sizeof number), sizeof number);
    return number;
  };
  for (Location &location : currentState.place)
    location = static_cast<Location>(next());
  for (auto [id, value] : enumerate(currentState.values))
    if (isLive(currentState.place, id))
      for (Rational &number : value.elements.edit())
        number.numerator = next();
}

void StateChecker::addInitialStates() {
  std::vector<StepInput> choices;
  std::vector<VariableId> open;
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.initial && isLive(currentState.place, id) &&
        !(system.initialRows && is_contained(system.initialRows->variables, id)))
      choices.push_back({system.terms->variable(open.emplace_back(id), variable.sort), variable.low, variable.high});
  forEachValue(choices, [&](ArrayRef<DataValue> values) {
    for (auto [id, value] : zip(open, values))
      currentState.values[id] = value;
    for (size_t row = 0; row < (system.initialRows ? system.initialRows->rows.size() : 1); ++row) {
      if (system.initialRows)
        setInitialRow(system, row, currentState.values);
      if (meetsInitially(system, currentState.values))
        enqueueIfNew(currentState);
    }
  });
}

/// Returns the cached steps from a control state. Steps that differ only in whether they fail are merged, since they
/// are one move of the interpreter.
ArrayRef<SystemStep> StateChecker::stepsAt(const Place &place) {
  if (stepCache.size() == tuning::MaxStateCertifierStepCache)
    stepCache.clear();
  auto [entry, isNew] = stepCache.try_emplace(place);
  std::vector<SystemStep> &kept = entry->second;
  if (isNew)
    for (SystemStep &step : stepsFrom(system, place))
      if (kept.empty() || step.movers != kept.back().movers || step.inputs != kept.back().inputs)
        kept.push_back(std::move(step));
  return kept;
}

/// Adds the successors of `currentState`, and returns true if there are any.
bool StateChecker::addSuccessors() {
  bool canMove = false;
  for (const SystemStep &step : stepsAt(currentState.place))
    forEachValue(step.inputs, [&](ArrayRef<DataValue> inputs) {
      ++unchargedMoveCount;
      if (std::optional<ConcreteState> after =
              expectedToOptional(replayMove(system, currentState, moveOf(system, step, inputs)))) {
        canMove = true;
        enqueueIfNew(*after);
      }
    });
  return canMove;
}

std::optional<bool> StateChecker::run() {
  for (addInitialStates(); !queue.empty(); queue.pop_front()) {
    if (++unchargedMoveCount > tuning::StateCertifierMovesPerPoll) {
      if (budget.spend(tuning::WorkPerStateCertifierMove * std::exchange(unchargedMoveCount, 0)) != Budget::Limit::None)
        return std::nullopt;
    }
    loadState(queue.front());
    if (goal == ReachabilityGoal::Violation && isViolation(system, currentState.place))
      return false;
    if (!is_contained(ArrayRef<Location>(currentState.place).take_front(system.components.size()), ErrorLocation) &&
        !addSuccessors() && goal == ReachabilityGoal::Deadlock && !validEndStates.contains(currentState.place))
      return false;
  }
  return true;
}

std::optional<bool> certifyStates(const ProgramSystem &system, ReachabilityGoal goal, const Budget &budget) {
  ProgramSystem copies = system;
  if (expandBinders(copies, budget, {.expandsBinders = false}))
    return std::nullopt;
  return StateChecker(copies, goal, budget).run();
}

} // namespace tenon
