//===- PendingSteps.cpp - The silent steps after the last event -----------===//

#include "PendingSteps.h"

#include "Refusal.h"
#include "UnloggedClosure.h"
#include "Witness.h"

#include "tenon/Check/Runs/Exchange.h"
#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/StringSet.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::logs {

static constexpr size_t MostPendingStates = 20'000;

static bool hasStep(Subject &subject, const StepRule &rule, const Row &row) {
  bool isEnabled = false;
  subject.stepper.take(rule, row, {}, [&](const Move &) { isEnabled = true; });
  return isEnabled;
}

/// Returns the rules of the enabled silent steps that compete with no visible action, ordered by leading component.
/// Requires that no silent step reads an `Unspecified` slot.
static std::vector<const StepRule *> dueRules(Subject &subject, const Row &row) {
  std::vector<const StepRule *> rules = rulesAt(subject.rules, row), due;
  for (const StepRule *rule : rules)
    if (!rule->action && !rule->transition->isUnfair && !rule->transition->isSpurious && hasStep(subject, *rule, row))
      due.push_back(rule);
  for (const StepRule *rule : rules) {
    auto competes = [&](const StepRule *silent) {
      return any_of(silent->partners, [&](uint32_t partner) { return is_contained(rule->partners, partner); });
    };
    if (rule->action && any_of(due, competes) &&
        !isCrash(subject.programs.components[rule->leader()], *rule->transition) && mayHappen(subject, *rule, row))
      llvm::erase_if(due, competes);
  }
  return due;
}

static bool isForbiddenDeadlock(Subject &subject, const Row &row) {
  if (!subject.watchesDeadlock || any_of(rulesAt(subject.rules, row), [&](const StepRule *rule) {
        return rule->action ? mayHappen(subject, *rule, row) : hasStep(subject, *rule, row);
      }))
    return false;
  if (!subject.network)
    return !PlacesOfRest(subject.programs).contains(Place(subject.stepper.steps.placeOf(row)));
  RestRule rest = subject.network->restRule();
  return !rest.mayRest(
      [&](size_t leaf) { return rest.standing(leaf, *subject.network->components[leaf].lts, row[leaf]); });
}

/// Assigns its first possible value to each `Unspecified` slot that a silent step reads.
static void fillOpenSlots(Subject &subject, Row &row) {
  for (const StepRule *rule : rulesAt(subject.rules, row))
    while (std::optional<unsigned> slot =
               rule->action ? std::nullopt : Stepper::firstUnspecified(rule->access.reads, row)) {
      Numbers values = subject.stepper.domainOf(*slot);
      row[*slot] = values.empty() ? 0 : values.front();
    }
}

bool endsWellRoundRobin(Subject &subject, Row row) {
  SaveAndRestore omissionReason(subject.stepper.omissionReason);
  StringSet<> seen;
  StateKey key;
  for (size_t steps = 0, turn = 0; steps < MostPendingStates; ++steps) {
    fillOpenSlots(subject, row);
    std::vector<const StepRule *> due = dueRules(subject, row);
    if (due.empty())
      return !isForbiddenDeadlock(subject, row);
    auto first = find_if(due, [&](const StepRule *rule) { return rule->leader() >= turn; });
    uint32_t leader = (first == due.end() ? due.front() : *first)->leader();
    subject.keys.make(row, key);
    if (first == due.end() && !seen.insert(key.bytes).second)
      return true;
    std::optional<Row> next;
    for (const StepRule *rule : due)
      if (rule->leader() == leader)
        subject.stepper.take(*rule, row, {}, [&](const Move &move) {
          if (next || move.step.fails)
            return;
          if (subject.goalMonitors.hasBegun(row))
            subject.goalMonitors.follow(row, move);
          if (!subject.goalMonitors.violatedWatcher(move.next))
            next = move.next;
        });
    if (!next)
      return false;
    row = std::move(*next);
    turn = leader + 1;
  }
  return true;
}

static bool hasCycle(const SilentSteps &silent) {
  Components components = findComponents(silent.size(), [&](uint32_t state, size_t i) {
    return i < silent[state].size() ? std::optional(silent[state][i]) : std::nullopt;
  });
  return is_contained(components.trivial, false);
}

bool checkPendingSteps(Subject &subject, ArrayRef<NodeRef> states, const char *doubt, LogResult &result) {
  std::vector<NodeRef> starts;
  copy_if(states, std::back_inserter(starts), [](const NodeRef &node) { return !node->violationNode; });
  Row first;
  starts.front()->unpack(first);
  if (endsWellRoundRobin(subject, first))
    return true;
  SaveAndRestore<const char *> omissionReason(subject.stepper.omissionReason, nullptr);
  bool endsWell = false;
  NodeRef failing;
  LogResult failure;
  auto visit = [&](const NodeRef &node, const Row &row, bool isStable) {
    const Watcher *violatedWatcher = subject.goalMonitors.violatedWatcher(row);
    bool isSettled = !violatedWatcher && dueRules(subject, row).empty();
    endsWell |= isSettled && !isForbiddenDeadlock(subject, row);
    if (endsWell || failing)
      return;
    if (violatedWatcher || isSettled)
      failure.refusal = violatedWatcher ? "this one violates " + violatedWatcher->name : "this one ends in a deadlock";
    else if (isStable)
      explainFailure(subject, node, row, failure);
    failing = failure.refusal.empty() ? nullptr : node;
  };
  SilentSteps silent;
  bool isComplete = visitUnloggedClosure(subject, starts, MostPendingStates, visit, &silent, /*followsWatchers=*/true);
  if (endsWell)
    return true;
  bool isCertain =
      isComplete && !doubt && !subject.stepper.omissionReason && !subject.hasSubsumedStates && !hasCycle(silent);
  result.answer = isCertain ? LogResult::Answer::Violating : LogResult::Answer::Unknown;
  result.reason = std::string(isCertain ? "every run that explains the log" : "every run that was tried") +
                  " fails in the unseen steps that must follow this event";
  result.refusal = failure.refusal;
  result.statement = failure.statement;
  result.lastSteps = shownRunTo(failing ? *failing : *starts.front(), subject);
  return false;
}

} // namespace tenon::logs
