//===- Endings.cpp - Whether a session has come to an end -----------------===//

#include "Endings.h"

#include "UnloggedClosure.h"

#include "tenon/Check/Runs/Exchange.h"
#include "tenon/Core/Program/SharedMemory.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon::logs {

static constexpr size_t MostStatesAroundEnd = 20'000;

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

EndingClassifier::EndingClassifier(Subject &system) : subject(system), components(system.rules.components.size()) {
  for (auto [number, own] : enumerate(components))
    own.live = liveDataOf(subject.programs, number);
  findStarts();
  for (auto [number, own] : enumerate(components)) {
    BitVector resting;
    for (const ProgramLocation &location : subject.programs.components[number].locations)
      resting.push_back(location.end || location.idle);
    for (const Numbers &start : own.startStates)
      resting.set(start.front());
    own.mayComeToRest = subject.rules.locationsReaching(number, std::move(resting));
  }
}

Numbers EndingClassifier::localState(uint32_t component, const Row &row) const {
  Numbers state{row[component]};
  for (VariableId id : components[component].live[row[component]].set_bits())
    for (unsigned slot = subject.rules.slots.slotOf(id); slot < subject.rules.slots.slotOf(id + 1); ++slot)
      state.push_back(row[slot]);
  return state;
}

/// Returns the number of transitions from a location, not counting those that fail or crash.
static size_t waysFrom(const Program &program, Location location) {
  return count_if(program.from(location), [&](const ProgramTransition &transition) {
    return transition.to != ErrorLocation && !transition.onlyPassesValue && !isCrash(program, transition);
  });
}

/// Returns the state after the silent step that a component must take next. Returns nullopt if the component is
/// blocked, if its next step is a visible action, or if its own variables do not determine which step comes next.
std::optional<Row> EndingClassifier::afterForcedStep(uint32_t component, const Row &row) {
  const Rules::LocationInfo &at = subject.rules.components[component].at[row[component]];
  auto chooses = [&](uint32_t partner) {
    const Program &program = subject.programs.components[partner];
    return !program.isBuffer && waysFrom(program, row[partner]) > 1;
  };
  const size_t ownWays = count_if(at.ledRules, [&](uint32_t number) {
    const StepRule &rule = subject.rules.all[number];
    return rule.readsOnlyOwnSlots && !rule.action && rule.transition->to != ErrorLocation;
  });
  if (chooses(component) && ownWays < waysFrom(subject.programs.components[component], row[component]))
    return std::nullopt;
  std::optional<Row> next;
  size_t moves = 0;
  for (uint32_t number : at.ledRules) {
    const StepRule &rule = subject.rules.all[number];
    if (rule.action)
      continue;
    if (Stepper::firstUnspecified(rule.access.reads, row) || any_of(drop_begin(rule.partners), chooses))
      return std::nullopt;
    subject.stepper.take(rule, row, {}, [&](const Move &move) {
      if (!move.step.fails && moves++ == 0)
        next = move.next;
    });
  }
  return moves == 1 ? next : std::nullopt;
}

void EndingClassifier::findStarts() {
  std::vector<Row> pending = subject.stepper.initialRows();
  StringSet<> seen;
  StateKey key;
  while (!pending.empty() && seen.size() < MostStatesAroundEnd) {
    Row row = std::move(pending.back());
    pending.pop_back();
    subject.keys.make(row, key);
    if (!seen.insert(key.bytes).second)
      continue;
    for (auto [number, own] : enumerate(components)) {
      own.startStates.insert(localState(number, row));
      if (std::optional<Row> next = afterForcedStep(number, row))
        pending.push_back(std::move(*next));
    }
  }
  knowsAllStarts = pending.empty();
}

/// Returns true if the component is in one of its start states. An uninitialized variable matches any value.
bool EndingClassifier::isAtStart(uint32_t component, const Row &row) const {
  const Numbers now = localState(component, row);
  const std::set<Numbers> &startStates = components[component].startStates;
  auto here = make_range(startStates.lower_bound({now.front()}), startStates.lower_bound({now.front() + 1}));
  return startStates.contains(now) || any_of(here, [&](const Numbers &start) {
           return std::ranges::equal(
               start, now, [](int64_t first, int64_t value) { return first == Unspecified || first == value; });
         });
}

/// Returns true if the system has no step at all, not even a failing one.
bool EndingClassifier::hasHalted(const Row &row, bool isStable) {
  for (const StepRule *rule : rulesAt(subject.rules, row))
    if (isStable && !rule->action)
      subject.stepper.take(*rule, row, {}, [&](const Move &) { isStable = false; });
  return isStable && !mayEventHappen(subject, row);
}

/// Returns true if each component has ended, is idle or is in a start state, and each buffer is empty. If the system has
/// halted, buffers may still hold messages, since no component can receive them.
bool EndingClassifier::isAtRest(const Row &row, bool isHalted) const {
  return all_of(llvm::seq<uint32_t>(components.size()), [&](uint32_t number) {
    const Program &program = subject.programs.components[number];
    if (program.isBuffer)
      return row[subject.rules.slots.slotOf(subject.rules.components[number].first)] == 0 || isHalted;
    const ProgramLocation &location = program.locations[row[number]];
    return location.end || location.idle || isAtStart(number, row);
  });
}

bool EndingClassifier::needsEvent(const Row &row) const {
  return any_of(llvm::seq<uint32_t>(components.size()),
                [&](uint32_t number) { return !components[number].mayComeToRest[row[number]]; });
}

Ending EndingClassifier::of(ArrayRef<NodeRef> states) {
  std::vector<NodeRef> hopeful;
  Row row;
  for (const NodeRef &node : states) {
    node->unpack(row);
    if (node->violationNode || needsEvent(row))
      continue;
    if (isAtRest(row, /*isHalted=*/false))
      return Ending::Finished;
    hopeful.push_back(node);
  }
  subject.stepper.omissionReason = nullptr;
  bool isFinished = false;
  auto visit = [&](const NodeRef &, const Row &next, bool isStable) {
    isFinished =
        isFinished || (!subject.goalMonitors.violatedWatcher(next) && isAtRest(next, hasHalted(next, isStable)));
  };
  bool isComplete =
      visitUnloggedClosure(subject, hopeful, MostStatesAroundEnd, visit, nullptr, /*followsWatchers=*/true);
  if (isFinished)
    return Ending::Finished;
  return isComplete && knowsAllStarts && !subject.stepper.omissionReason ? Ending::Unfinished : Ending::Unknown;
}

} // namespace tenon::logs
