//===- Endings.cpp - Whether a session has come to an end -----------------===//

#include "Endings.h"

#include "UnloggedClosure.h"

#include "tenon/Check/Runs/SequenceChartRow.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon::logs {

/// Returns the live local and shared variables at each location of a component. The flags that start and join other
/// threads are excluded, since those threads' locations already determine them.
static std::vector<BitVector> liveDataOf(const ProgramSystem &system, uint32_t component) {
  std::vector<BitVector> live = liveVariables(system, component);
  for (auto [id, variable] : enumerate(system.variables))
    if (variable.component != component && (variable.linksThreads || !system.components[variable.component].isShared))
      for (BitVector &at : live)
        at.reset(id);
  return live;
}

EndingClassifier::EndingClassifier(ValidationContext &system)
    : context(system), components(system.rules.components.size()) {
  for (auto [number, own] : enumerate(components))
    own.liveVariablesAt = liveDataOf(context.programs, number);
  findStartStates();
  for (auto [number, own] : enumerate(components)) {
    BitVector resting;
    for (const ProgramLocation &location : context.programs.components[number].locations)
      resting.push_back(location.end || location.idle);
    for (const ScalarValues &start : own.startStates)
      resting.set(start.front());
    own.finishableLocations = context.rules.locationsReaching(number, std::move(resting));
  }
}

ScalarValues EndingClassifier::localState(uint32_t component, const Row &row) const {
  ScalarValues state{row[component]};
  for (VariableId id : components[component].liveVariablesAt[row[component]].set_bits())
    for (unsigned slot = context.rules.slots.slotOf(id); slot < context.rules.slots.slotOf(id + 1); ++slot)
      state.push_back(row[slot]);
  return state;
}

/// Returns the number of transitions from a location, not counting those that fail or crash.
static size_t branchCountAt(const Program &program, Location location) {
  return count_if(program.transitionsFrom(location), [&](const ProgramTransition &transition) {
    return transition.to != ErrorLocation && !transition.onlyPassesValue && !isCrash(program, transition);
  });
}

/// Returns the state after the silent step that a component must take next. Returns nullopt if the component is
/// blocked, if its next step is a visible action, or if its own variables do not determine which step comes next.
std::optional<Row> EndingClassifier::afterForcedStep(uint32_t component, const Row &row) {
  const Rules::LocationInfo &at = context.rules.components[component].locations[row[component]];
  auto chooses = [&](uint32_t partner) {
    const Program &program = context.programs.components[partner];
    return !program.isBuffer && branchCountAt(program, row[partner]) > 1;
  };
  const size_t ownBranchCount = count_if(at.rulesAsLeader, [&](uint32_t number) {
    const StepRule &rule = context.rules.stepRules[number];
    return rule.readsOnlyOwnSlots && !rule.action && rule.transition->to != ErrorLocation;
  });
  if (chooses(component) && ownBranchCount < branchCountAt(context.programs.components[component], row[component]))
    return std::nullopt;
  std::optional<Row> next;
  size_t moves = 0;
  for (uint32_t number : at.rulesAsLeader) {
    const StepRule &rule = context.rules.stepRules[number];
    if (rule.action)
      continue;
    if (Stepper::firstUnspecified(rule.access.reads, row) || any_of(drop_begin(rule.participants), chooses))
      return std::nullopt;
    context.stepper.forEachMove(rule, row, {}, [&](const Move &move) {
      if (!move.step.leadsToError && moves++ == 0)
        next = move.successor;
    });
  }
  return moves == 1 ? next : std::nullopt;
}

void EndingClassifier::findStartStates() {
  std::vector<Row> pending = context.stepper.initialRows();
  StringSet<> seen;
  StateKey key;
  while (!pending.empty() && seen.size() < tuning::MaxStatesForSessionEnding) {
    Row row = std::move(pending.back());
    pending.pop_back();
    context.keyBuilder.buildKey(row, key);
    if (!seen.insert(key.bytes).second)
      continue;
    for (auto [number, own] : enumerate(components)) {
      own.startStates.insert(localState(number, row));
      if (std::optional<Row> next = afterForcedStep(number, row))
        pending.push_back(std::move(*next));
    }
  }
  hasAllStartStates = pending.empty();
}

/// Returns true if the component is in one of its start states. An uninitialized variable matches any value.
bool EndingClassifier::isAtStart(uint32_t component, const Row &row) const {
  const ScalarValues now = localState(component, row);
  const std::set<ScalarValues> &startStates = components[component].startStates;
  auto here = make_range(startStates.lower_bound({now.front()}), startStates.lower_bound({now.front() + 1}));
  return startStates.contains(now) || any_of(here, [&](const ScalarValues &start) {
           return std::ranges::equal(
               start, now, [](int64_t first, int64_t value) { return first == Unspecified || first == value; });
         });
}

/// Returns true if the system has no step at all, not even a failing one.
bool EndingClassifier::hasNoStep(const Row &row, bool isStable) {
  for (const StepRule *rule : candidateRulesIn(context.rules, row))
    if (isStable && !rule->action)
      context.stepper.forEachMove(*rule, row, {}, [&](const Move &) { isStable = false; });
  return isStable && !mayEventBeEnabled(context, row);
}

/// Returns true if each component has ended, is idle or is in a start state, and each buffer is empty. If the system
/// has halted, buffers may still hold messages, since no component can receive them.
bool EndingClassifier::areAllComponentsFinished(const Row &row, bool isHalted) const {
  return all_of(llvm::seq<uint32_t>(components.size()), [&](uint32_t number) {
    const Program &program = context.programs.components[number];
    if (program.isBuffer)
      return row[context.rules.slots.slotOf(context.rules.components[number].firstVariable)] == 0 || isHalted;
    const ProgramLocation &location = program.locations[row[number]];
    return location.end || location.idle || isAtStart(number, row);
  });
}

bool EndingClassifier::needsEventToFinish(const Row &row) const {
  return any_of(llvm::seq<uint32_t>(components.size()),
                [&](uint32_t number) { return !components[number].finishableLocations[row[number]]; });
}

SessionEnding EndingClassifier::classify(ArrayRef<NodeRef> states) {
  std::vector<NodeRef> hopeful;
  Row row;
  for (const NodeRef &node : states) {
    node->unpack(row);
    if (node->violationNode || needsEventToFinish(row))
      continue;
    if (areAllComponentsFinished(row, /*isHalted=*/false))
      return SessionEnding::Finished;
    hopeful.push_back(node);
  }
  context.stepper.skippedStepReason = nullptr;
  bool isFinished = false;
  auto visit = [&](const NodeRef &, const Row &next, bool isStable) {
    isFinished = isFinished || (!context.goalMonitors.violatedWatcher(next) &&
                                areAllComponentsFinished(next, hasNoStep(next, isStable)));
  };
  bool isComplete = visitUnloggedClosure(context, hopeful, tuning::MaxStatesForSessionEnding, visit, nullptr,
                                         /*followsWatchers=*/true);
  if (isFinished)
    return SessionEnding::Finished;
  return isComplete && hasAllStartStates && !context.stepper.skippedStepReason ? SessionEnding::Unfinished
                                                                               : SessionEnding::Unknown;
}

} // namespace tenon::logs
