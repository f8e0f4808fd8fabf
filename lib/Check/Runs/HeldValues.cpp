//===- HeldValues.cpp - Locks that are values of a variable ---------------===//

#include "Recorder.h"
#include "Waits.h"
#include "tenon/Check/Runs/QueueTexts.h"

#include "tenon/Core/Program/DecisiveReads.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/IR/Types/Primitives.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

/// One element of a variable that keeps a guard false, treated as a resource that threads may hold.
class LockVariable {
public:
  LockVariable(const RunParticipants &parties, VariableElement element)
      : parties(parties), run(parties.run), system(*run.programs), variableId(element.first),
        elementIndex(element.second), variable(system.variables[variableId]),
        owner(system.components[variable.component]),
        finalValue(run.stateAfterTrace.values[variableId].elements[elementIndex]) {}

  std::string name() const {
    if (variable.sourcePath && stepsToPrimitive(*variable.sourcePath))
      return primitiveNameAt(*variable.sourcePath, elementIndex);
    bool isOneOfMany = variable.sort.kind == SortKind::Array && !owner.isLibrary;
    return owner.isShared || isOneOfMany
               ? valuationOf(system, variableId, run.stateAfterTrace.values[variableId]).shownName(elementIndex)
               : parties.all[variable.component].name;
  }
  /// Returns the threads that hold this variable element as a lock. `thread` waits at the step `blocked`, until the
  /// conjunct `part` of that step's guard has the value `wanted`.
  std::vector<Run::ResourceWait::Holder> holdersFor(uint32_t thread, const SystemStep &blocked, Term part, bool wanted);

private:
  const Rational *valueAfter(const Run::Step &step) const;
  std::optional<Rational> unlockedValue(Term part, bool wanted) const;
  Rational amountAcquiredBetween(const Rational &before, const Rational &after) const {
    return acquiringIncreasesValue ? after - before : before - after;
  }
  ResourceLedger buildLedger() const;
  bool wasGuarded(size_t step) const;
  bool releases(const ProgramAction &action, ArrayRef<Term> arguments) const;
  bool canRelease(uint32_t party) const;
  bool canChange(uint32_t party);
  std::optional<Run::ResourceWait::Holder> ticketLockHolder(uint32_t thread, const SystemStep &blocked);

  const RunParticipants &parties;
  const Run &run;
  const ProgramSystem &system;
  VariableId variableId;
  size_t elementIndex;
  const ProgramVariable &variable;
  const Program &owner;
  const Rational &finalValue;
  bool acquiringIncreasesValue = true;
};

} // namespace

/// Returns the element's value after a step, or null if the step does not set the variable.
const Rational *LockVariable::valueAfter(const Run::Step &step) const {
  for (const Valuation &set : step.values)
    if (set.variable == variable.name)
      return &set.value.elements[elementIndex];
  return nullptr;
}

/// Returns the value at which the lock is free: the variable element's most recent value on the run for which the
/// condition `part` evaluates to `wanted`.
std::optional<Rational> LockVariable::unlockedValue(Term part, bool wanted) const {
  std::vector<const Rational *> history{&run.initialValues[variableId].value.elements[elementIndex]};
  for (const Run::Step &step : run.trace)
    if (const Rational *value = valueAfter(step); value && *value != *history.back())
      history.push_back(value);
  // Drop the current value, which is known to block. Most elements of a large set never have any other.
  erase_if(history, [&](const Rational *value) { return *value == finalValue; });
  if (history.empty())
    return std::nullopt;
  ConcreteState tried = run.stateAfterTrace;
  for (const Rational *value : reverse(history)) {
    tried.values[variableId].elements.edit()[elementIndex] = *value;
    if (holdsIn(tried, part) == wanted)
      return *value;
  }
  return std::nullopt;
}

/// Replays the run, and records who has acquired and released the variable element. A step that the variable's
/// component takes alone is attributed to the partner that last moved that component to another location.
ResourceLedger LockVariable::buildLedger() const {
  const RunParticipants::RunParticipant &own = parties.all[variable.component];
  ResourceLedger ledger;
  ResourceLedger::Entry served;
  Rational value = run.initialValues[variableId].value.elements[elementIndex];
  Location location = own.initialState;
  for (auto [step, next] : own.moves) {
    if (run.trace[step].omittedSteps) {
      served = {};
      if (valueAfter(run.trace[step]))
        ledger.forgetHolders();
    }
    ResourceLedger::Entry entry = served;
    if (auto partners = parties.partnersIn(step, variable.component); !partners.empty())
      entry = {partners.front(), step, {}};
    if (std::exchange(location, next) != next)
      served = entry;
    if (const Rational *after = valueAfter(run.trace[step])) {
      entry.amount = amountAcquiredBetween(std::exchange(value, *after), *after);
      ledger.recordChange(std::move(entry));
    }
  }
  return ledger;
}

/// Returns true if the trace step at this position had a guard on the variables of the component that owns the lock, so
/// that the step might have had to wait.
bool LockVariable::wasGuarded(size_t step) const {
  return any_of(run.trace[step].programMove.movers, [&](auto mover) {
    const ProgramAction &action = transitionAt(system, mover).action;
    if (owner.isShared)
      return mentionsShared(action.guard, system.variables) || mentionsShared(action.guardAfter, system.variables);
    return mover.first == variable.component && (action.guard || action.guardAfter);
  });
}

/// Returns true if an action would release the lock in the run's final state. If the stored value or index depends on a
/// thread's variables, which may still change, then releasing any element of the array counts.
bool LockVariable::releases(const ProgramAction &action, ArrayRef<Term> arguments) const {
  auto store = find_if(action.stores, [&](const ProgramAction::Store &one) { return one.variable == variableId; });
  if (store == action.stores.end() || arguments.size() < action.inputs.size() || any_of(arguments, mentionsInputs))
    return false;
  ConcreteState state = run.stateAfterTrace;
  std::vector<DataValue> inputs;
  for (Term argument : arguments)
    inputs.push_back(valueIn(state, {}, argument));
  bool isFixed = !store->index && all_of(arguments, [](Term argument) { return isConstant(argument); }) &&
                 all_of(variablesOf(store->value), [&](VariableId read) {
                   return read >= FirstInput || system.variables[read].component == variable.component;
                 });
  if (!isFixed)
    std::ranges::fill(state.values[variableId].elements.edit(), finalValue);
  DataValue stored = valueIn(state, inputs, store->value);
  auto isGiven = [&](const Rational &after) { return amountAcquiredBetween(finalValue, after) < Rational(); };
  return isFixed ? isGiven(stored.elements[elementIndex]) : any_of(stored.elements, isGiven);
}

/// Returns true if some transition of the component `party` can release the lock, directly or by synchronizing with the
/// component that owns the variable.
bool LockVariable::canRelease(uint32_t party) const {
  if (owner.isShared)
    return any_of(system.components[party].transitions,
                  [&](const ProgramTransition &t) { return releases(t.action, {}); });
  SetVector<Location> afterwards;
  auto goesOn = [&](const ProgramTransition &t) {
    if (t.to != t.from && t.to != ErrorLocation)
      afterwards.insert(t.to);
  };
  for (const ProgramTransition &call : system.components[party].transitions)
    for (const ProgramTransition &served : owner.transitions) {
      if (call.action.label == LabelTable::Tau || served.action.label != call.action.label)
        continue;
      if (releases(served.action, call.action.sentValues))
        return true;
      goesOn(served);
    }
  for (size_t done = 0; done < afterwards.size();)
    for (const ProgramTransition &inner : owner.transitionsFrom(afterwards[done++])) {
      if (inner.action.label != LabelTable::Tau)
        continue;
      if (releases(inner.action, {}))
        return true;
      goesOn(inner);
    }
  return false;
}

bool LockVariable::canChange(uint32_t party) {
  for (bool isUpward : {false, true}) {
    acquiringIncreasesValue = isUpward;
    if (canRelease(party))
      return true;
  }
  return false;
}

/// Finds the holder of a ticket lock, whose variable changes only on release. The holder is the component that, since
/// the last change, has passed the test at which `thread` waits.
std::optional<Run::ResourceWait::Holder> LockVariable::ticketLockHolder(uint32_t thread, const SystemStep &blocked) {
  auto testAmong = [&](ArrayRef<std::pair<uint32_t, uint32_t>> movers) {
    for (auto mover : movers)
      if (const ProgramTransition &t = transitionAt(system, mover);
          owner.isShared
              ? is_contained(t.sharedVariableOwners, variable.component) && !storesShared(t.action, system.variables)
              : mover.first == variable.component && t.action.stores.empty())
        return t.range.Start;
    return SMLoc();
  };
  SMLoc test = testAmong(blocked.movers);
  if (!test.isValid() || variable.sort.kind == SortKind::Array || variable.sort.kind == SortKind::Bool)
    return std::nullopt;
  // A busy-waiting component has also executed the test, but has not got past it.
  auto hasLeft = [&](uint32_t party, size_t step) {
    return any_of(run.trace[step].newLocations, [&](auto arrival) { return arrival.first == party; }) &&
           !parties.all[party].movesInCycle;
  };
  for (size_t step = run.trace.size(); step-- > 0 && !run.trace[step].omittedSteps && !valueAfter(run.trace[step]);)
    for (uint32_t party : parties.partnersIn(step, variable.component))
      if (party != thread && hasLeft(party, step) && testAmong(run.trace[step].programMove.movers) == test &&
          canChange(party) && canChange(thread))
        return Run::ResourceWait::Holder{parties.all[party].name, step};
  return std::nullopt;
}

std::vector<Run::ResourceWait::Holder> LockVariable::holdersFor(uint32_t thread, const SystemStep &blocked, Term part,
                                                                bool wanted) {
  auto changes = [&](const Run::Step &step) {
    return valueAfter(step) && (step.omittedSteps || *valueAfter(step) != finalValue);
  };
  if (variable.component == thread || owner.isBuffer || belongsToQueue(variableId, system.variables) ||
      any_of(run.cycle, changes))
    return {};
  if (std::optional<Run::ResourceWait::Holder> admitted = ticketLockHolder(thread, blocked))
    return {*admitted};
  std::optional<Rational> free = unlockedValue(part, wanted);
  if (!free)
    return {};
  acquiringIncreasesValue = *free < finalValue;
  auto isGivenByNobody = [&] {
    return none_of(seq<uint32_t>(0, parties.all.size()), [&](uint32_t party) {
      return party != variable.component && parties.all[party].canHoldResources && canRelease(party);
    });
  };
  return buildLedger().holders(parties, [&](uint32_t party, size_t step) {
    if (variable.sourcePath && variable.sourcePath->isMutex)
      return true;
    // If a step without a guard has changed the variable, the waiting thread does not count as its own holder.
    if (!wasGuarded(step))
      return party != thread && canRelease(party);
    return canRelease(party) || canRelease(thread) ||
           (!owner.isShared && (party != thread || variable.sort.kind == SortKind::Bool) && isGivenByNobody());
  });
}

/// Returns the resources that block one step of a thread. The result is empty if the thread's own variables disable the
/// step, as for the other indices of `m[i].lock()`.
static std::vector<Run::ResourceWait> waitsInStep(const RunParticipants &parties, const SystemStep &step,
                                                  std::pair<uint32_t, uint32_t> mover) {
  const ProgramSystem &system = *parties.run.programs;
  const ConcreteState &state = parties.run.stateAfterTrace;
  std::vector<Run::ResourceWait> found;
  for (auto [part, wanted] : unmetConjunctsOf(step.guard, state)) {
    std::set<VariableElement> reads = decisiveReadsOf(part, state.values);
    if (all_of(reads, [&](VariableElement read) { return system.variables[read.first].component == mover.first; }))
      return {};
    for (VariableElement read : reads) {
      LockVariable value(parties, read);
      if (auto holders = value.holdersFor(mover.first, step, part, wanted); !holders.empty())
        found.push_back(
            {parties.all[mover.first].name, value.name(), std::move(holders), transitionAt(system, mover).range.Start});
    }
  }
  return found;
}

std::vector<Run::ResourceWait> findWaitsForVariables(const RunParticipants &parties) {
  const ProgramSystem &system = *parties.run.programs;
  std::vector<Run::ResourceWait> found;
  for (const SystemStep &step : stepsFrom(system, parties.run.stateAfterTrace.place)) {
    if (!step.guard || mentionsInputs(step.guard) || is_contained(step.target, ErrorLocation))
      continue;
    for (auto mover : step.movers)
      if (mover.first < parties.all.size() && parties.all[mover.first].isWaiting &&
          !transitionAt(system, mover).onlyPassesValue)
        append_range(found, waitsInStep(parties, step, mover));
  }
  return found;
}

} // namespace tenon
