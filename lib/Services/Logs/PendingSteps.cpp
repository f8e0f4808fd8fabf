//===- PendingSteps.cpp - The silent steps after the last event -----------===//

#include "PendingSteps.h"

#include "Refusal.h"
#include "UnloggedClosure.h"
#include "Witness.h"

#include "tenon/Check/Runs/SequenceChartRow.h"
#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringSet.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::logs {

static bool hasStep(ValidationContext &context, const StepRule &rule, const Row &row) {
  bool isEnabled = false;
  context.stepper.forEachMove(rule, row, {}, [&](const Move &) { isEnabled = true; });
  return isEnabled;
}

/// Returns the rules of the enabled silent steps that compete with no visible action, ordered by leading component.
/// Requires that no silent step reads an `Unspecified` slot.
static std::vector<const StepRule *> pendingRules(ValidationContext &context, const Row &row) {
  std::vector<const StepRule *> rules = candidateRulesIn(context.rules, row), due;
  for (const StepRule *rule : rules)
    if (!rule->action && !rule->transition->isUnfair && !rule->transition->isSpuriousWakeup &&
        hasStep(context, *rule, row))
      due.push_back(rule);
  for (const StepRule *rule : rules) {
    auto competes = [&](const StepRule *silent) {
      return any_of(silent->participants, [&](uint32_t partner) { return is_contained(rule->participants, partner); });
    };
    if (rule->action && any_of(due, competes) &&
        !isCrash(context.programs.components[rule->leader()], *rule->transition) && mayBeEnabled(context, *rule, row))
      llvm::erase_if(due, competes);
  }
  return due;
}

static bool isForbiddenDeadlock(ValidationContext &context, const Row &row) {
  if (!context.forbidsDeadlock || any_of(candidateRulesIn(context.rules, row), [&](const StepRule *rule) {
        return rule->action ? mayBeEnabled(context, *rule, row) : hasStep(context, *rule, row);
      }))
    return false;
  if (!context.network)
    return !PlacesOfRest(context.programs).contains(Place(context.stepper.steps.placeOf(row)));
  RestRule rest = context.network->restRule();
  return !rest.mayRest(
      [&](size_t leaf) { return rest.statusOf(leaf, *context.network->components[leaf].lts, row[leaf]); });
}

/// Assigns its first possible value to each `Unspecified` slot that a silent step reads.
static void fillUnspecifiedSlots(ValidationContext &context, Row &row) {
  for (const StepRule *rule : candidateRulesIn(context.rules, row))
    while (std::optional<unsigned> slot =
               rule->action ? std::nullopt : Stepper::firstUnspecified(rule->access.reads, row)) {
      ScalarValues values = context.stepper.domainOf(*slot);
      row[*slot] = values.empty() ? 0 : values.front();
    }
}

bool pendingStepsPassRoundRobin(ValidationContext &context, Row row) {
  SaveAndRestore omissionReason(context.stepper.skippedStepReason);
  StringSet<> seen;
  StateKey key;
  for (size_t steps = 0, turn = 0; steps < tuning::MaxStatesAfterLastLogEvent; ++steps) {
    fillUnspecifiedSlots(context, row);
    std::vector<const StepRule *> due = pendingRules(context, row);
    if (due.empty())
      return !isForbiddenDeadlock(context, row);
    auto first = find_if(due, [&](const StepRule *rule) { return rule->leader() >= turn; });
    uint32_t leader = (first == due.end() ? due.front() : *first)->leader();
    context.keyBuilder.buildKey(row, key);
    if (first == due.end() && !seen.insert(key.bytes).second)
      return true;
    std::optional<Row> next;
    for (const StepRule *rule : due)
      if (rule->leader() == leader)
        context.stepper.forEachMove(*rule, row, {}, [&](const Move &move) {
          if (next || move.step.leadsToError)
            return;
          if (context.goalMonitors.areStartedIn(row))
            context.goalMonitors.advance(row, move);
          if (!context.goalMonitors.violatedWatcher(move.successor))
            next = move.successor;
        });
    if (!next)
      return false;
    row = std::move(*next);
    turn = leader + 1;
  }
  return true;
}

static bool hasCycle(const SilentStepGraph &silent) {
  Components components = findComponents(silent.size(), [&](uint32_t state, size_t i) {
    return i < silent[state].size() ? std::optional(silent[state][i]) : std::nullopt;
  });
  return is_contained(components.isTrivial, false);
}

bool checkPendingSteps(ValidationContext &context, ArrayRef<NodeRef> states, const char *doubt, LogResult &result) {
  std::vector<NodeRef> starts;
  copy_if(states, std::back_inserter(starts), [](const NodeRef &node) { return !node->violationNode; });
  Row first;
  starts.front()->unpack(first);
  if (pendingStepsPassRoundRobin(context, first))
    return true;
  SaveAndRestore<const char *> omissionReason(context.stepper.skippedStepReason, nullptr);
  bool endsWell = false;
  NodeRef failing;
  LogResult failure;
  auto visit = [&](const NodeRef &node, const Row &row, bool isStable) {
    const Watcher *violatedWatcher = context.goalMonitors.violatedWatcher(row);
    bool isSettled = !violatedWatcher && pendingRules(context, row).empty();
    endsWell |= isSettled && !isForbiddenDeadlock(context, row);
    if (endsWell || failing)
      return;
    if (violatedWatcher || isSettled)
      failure.blockingReason =
          violatedWatcher ? "this one violates " + violatedWatcher->name : "this one ends in a deadlock";
    else if (isStable)
      explainErrorStep(context, node, row, failure);
    failing = failure.blockingReason.empty() ? nullptr : node;
  };
  SilentStepGraph silent;
  bool isComplete = visitUnloggedClosure(context, starts, tuning::MaxStatesAfterLastLogEvent, visit, &silent,
                                         /*followsWatchers=*/true);
  if (endsWell)
    return true;
  bool isCertain =
      isComplete && !doubt && !context.stepper.skippedStepReason && !context.hasSubsumedStates && !hasCycle(silent);
  result.answer = isCertain ? LogResult::Answer::Violating : LogResult::Answer::Unknown;
  result.reason = std::string(isCertain ? "every run that explains the log" : "every run that was tried") +
                  " fails in the unseen steps that must follow this event";
  result.blockingReason = failure.blockingReason;
  result.blockingStatement = failure.blockingStatement;
  result.lastSteps = displayRunTo(failing ? *failing : *starts.front(), context);
  return false;
}

} // namespace tenon::logs
