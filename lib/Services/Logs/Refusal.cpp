//===- Refusal.cpp - Why the model cannot do an event ---------------------===//

#include "Refusal.h"

#include "UnloggedClosure.h"
#include "Witness.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

namespace {

/// Finds the statement that best explains why the model is blocked, and records it in a LogResult.
class ObstacleFinder {
public:
  ObstacleFinder(ValidationContext &system, LogResult &outcome)
      : context(system), programs(system.programs), result(outcome) {}

  /// Considers each step from this state that leads to ERROR as the explanation.
  void visitErrorSteps(const NodeRef &state, const Row &values);

  NodeRef closestNode;

protected:
  /// What prevents an event. With later enumerators the model came closer to the event, so they explain it better.
  enum class ObstacleKind {
    None,
    AtOtherLocation,
    BlockedBeforeEvent,
    ErrorBeforeEvent,
    GuardIsFalse,
    ValueMismatch,
    ErrorInEvent,
    StateMismatch
  };

  void recordIfCloser(ObstacleKind how, uint32_t component, SMRange statement, function_ref<std::string()> clause);
  void recordErrorStep(ObstacleKind how, const FlatStep &step);
  std::string describeValuesRead(const StepRule &rule) const;

  ValidationContext &context;
  const ProgramSystem &programs;
  LogResult &result;
  NodeRef currentNode;
  const Row *currentRow = nullptr;
  ObstacleKind closestObstacle = ObstacleKind::None;
};

/// Finds the state in which the model comes closest to taking a rejected event.
class RejectionExplainer : public ObstacleFinder {
public:
  RejectionExplainer(ValidationContext &system, const Event &refused, LogResult &outcome)
      : ObstacleFinder(system, outcome), event(refused) {}

  void visit(const NodeRef &state, const Row &values);
  std::vector<std::string> allowedEvents() const;

private:
  void compareWithLoggedState();
  void explainRuleMismatch(const StepRule &rule, const Event::ActionMatch &match);
  void recordFailingGuard(const StepRule &rule);
  std::string valueText(unsigned slot, int64_t value) const;

  const Event &event;
  std::vector<std::pair<const NamedAction *, std::set<ScalarValues>>> enabledMessagesByAction;
};

} // namespace

void ObstacleFinder::recordIfCloser(ObstacleKind how, uint32_t component, SMRange statement,
                                    function_ref<std::string()> clause) {
  constexpr size_t MaxQuotedStatementLength = 80;
  if (how <= closestObstacle)
    return;
  closestObstacle = how;
  closestNode = currentNode;
  result.blockingStatement = {statement};
  addSourceInfo(result.blockingStatement, context.lowering);
  const Program &refuser = programs.components[component];
  result.blockingReason = refuser.shownName.empty() ? refuser.name : refuser.shownName;
  if (statement.isValid()) {
    SmallVector<StringRef> words;
    SplitString(StringRef(statement.Start.getPointer(), statement.End.getPointer() - statement.Start.getPointer()),
                words);
    std::string text = join(words, " ");
    result.blockingReason = "`" + text.substr(0, MaxQuotedStatementLength) +
                            (text.size() > MaxQuotedStatementLength ? "...` of " : "` of ") + result.blockingReason +
                            " at " + result.blockingStatement.text();
  }
  result.blockingReason += " " + clause();
}

std::string RejectionExplainer::valueText(unsigned slot, int64_t value) const {
  VariableId id = context.stepper.variableOfSlot(slot);
  const ProgramVariable &variable = programs.variables[id];
  DataType named = variable.elementType;
  unsigned element = slot - context.rules.slots.slotOf(id);
  if (named.isSet()) {
    std::vector<Rational> member = named.element().valueAt(DynamicAPInt(element % named.size()));
    return textOf(named.element(), member) + (value != 0 ? " in " : " not in ") + variable.name;
  }
  bool isArray = variable.sort.kind == SortKind::Array;
  std::string name = variable.name + (isArray ? "[" + std::to_string(element) + "]" : "");
  DeclaredVariables declared(programs);
  if (const DeclaredVariable *whole = isArray ? declared.find(id) : nullptr)
    if (VariablePart cell = declared.partOf({id, element}); cell.type.isScalar())
      name = whole->ownerPrefix + whole->name + cell.path;
  return name + " = " +
         printValue({isArray ? variable.sort.elementSort() : variable.sort, {DynamicAPInt(value)}}, named);
}

/// Truncates the arrays of each buffer to the messages that it currently holds.
static void dropUnusedSlots(const Rules &rules, ConcreteState &state) {
  auto count = [](const Rational &number) { return static_cast<size_t>(static_cast<int64_t>(number.numerator)); };
  for (auto [program, own] : zip(rules.system.components, rules.components))
    for (VariableId id = own.firstVariable + 1; program.isBuffer && id < own.endVariable; ++id) {
      auto &elements = state.values[id].elements.edit();
      elements.resize(divideCeil(elements.size() * count(state.values[own.firstVariable].scalar()),
                                 count(*rules.system.variables[own.firstVariable].high)));
    }
}

std::string ObstacleFinder::describeValuesRead(const StepRule &rule) const {
  constexpr size_t MaxListedItems = 6;
  ConcreteState state = context.stepper.toConcreteState(*currentRow);
  dropUnusedSlots(context.rules, state);
  const StepSlots &slots = context.rules.slots;
  std::vector<std::string> texts;
  DeclaredVariables declared(programs);
  for (auto [id, variable] : enumerate(programs.variables)) {
    if (variable.isScratch || state.values[id].elements.empty() || texts.size() == MaxListedItems ||
        rule.access.reads.find_first_in(slots.slotOf(id), slots.slotOf(id + 1)) < 0)
      continue;
    const DeclaredVariable *whole = declared.find(id);
    std::string text =
        whole && whole->type.mayHaveUnusedSlots()
            ? whole->ownerPrefix + whole->name + " = " + namedTextOf(whole->type, whole->valueIn(state.values))
            : variable.name + " = " + printValue(state.values[id], variable.elementType);
    if (!is_contained(texts, text))
      texts.push_back(std::move(text));
  }
  return texts.empty() ? "" : ", with " + join(texts, ", ");
}

void ObstacleFinder::recordErrorStep(ObstacleKind how, const FlatStep &step) {
  for (auto mover : step.sourceStep.movers)
    if (step.sourceStep.target[mover.first] == ErrorLocation)
      recordIfCloser(how, mover.first, transitionAt(programs, mover).range,
                     [&] { return "goes to ERROR" + describeValuesRead(context.rules.ruleOf(step)); });
}

void ObstacleFinder::visitErrorSteps(const NodeRef &state, const Row &values) {
  currentNode = state;
  currentRow = &values;
  for (const StepRule *rule : candidateRulesIn(context.rules, values))
    context.stepper.forEachMove(*rule, values, {}, [&](const Move &move) {
      if (move.step.leadsToError)
        recordErrorStep(ObstacleKind::ErrorBeforeEvent, move.step);
    });
}

/// Returns the rule of the most recent step before `state` that may have written the slot, or else of the last step.
static const StepRule &lastRuleWriting(unsigned slot, const Node &state, const Rules &rules) {
  const Node *last = &state;
  while (!last->step)
    last = last->parent.get();
  for (const Node *past = last; past; past = past->parent.get())
    if (past->step && rules.ruleOf(*past->step).access.writes[slot])
      return rules.ruleOf(*past->step);
  return rules.ruleOf(*last->step);
}

void RejectionExplainer::compareWithLoggedState() {
  for (const auto &given : event.loggedState)
    if (int64_t own = (*currentRow)[given.first];
        own != given.second && (own != Unspecified || !context.stepper.isInDomain(given.first, given.second))) {
      const StepRule &rule = lastRuleWriting(given.first, *currentNode, context.rules);
      closestObstacle = ObstacleKind::None; // Prefer a later state, which has taken more of the steps after the event.
      return recordIfCloser(ObstacleKind::StateMismatch, rule.leader(), rule.transition->range, [&] {
        return "leaves " + (own == Unspecified ? "another value" : valueText(given.first, own)) + ", but the log has " +
               valueText(given.first, given.second);
      });
    }
}

void RejectionExplainer::recordFailingGuard(const StepRule &rule) {
  auto holds = [&](const ProgramTransition &one) {
    return context.stepper.evaluator.holds(one.action.guard, context.stepper.valuesIn(*currentRow));
  };
  std::pair culprit(rule.leader(), rule.transition);
  for (uint32_t partner : drop_begin(rule.participants)) {
    if (!holds(*culprit.second))
      continue;
    ArrayRef<ProgramTransition> own = programs.components[partner].transitionsFrom((*currentRow)[partner]);
    const auto *same =
        find_if(own, [&](const ProgramTransition &one) { return one.action.label == rule.transition->action.label; });
    if (same == own.end())
      return recordIfCloser(ObstacleKind::BlockedBeforeEvent, partner, own.empty() ? SMRange() : own.front().range,
                            [] { return "does not take part"; });
    if (!holds(*same) || same->action.guardAfter)
      culprit = {partner, same};
  }
  recordIfCloser(ObstacleKind::GuardIsFalse, culprit.first, culprit.second->range,
                 [&] { return "refuses it" + describeValuesRead(rule); });
}

/// Records why a rule does not produce the event. Only the arguments of an input are fixed to the logged values, so
/// that the report can show which values the model would give instead.
void RejectionExplainer::explainRuleMismatch(const StepRule &rule, const Event::ActionMatch &match) {
  ArrayRef<int64_t> given =
      ArrayRef(match.message).take_front(rule.isInput ? rule.action->messageType->argumentScalarCount : 0);
  context.stepper.forEachMove(rule, *currentRow, given, [&](const Move &move) {
    if (move.step.leadsToError)
      return recordErrorStep(ObstacleKind::ErrorInEvent, move.step);
    bool isResult = rule.receivingComponent &&
                    ArrayRef(move.message)
                        .take_front(rule.action->messageType->argumentScalarCount)
                        .equals(ArrayRef(match.message).take_front(rule.action->messageType->argumentScalarCount));
    auto mover = move.step.sourceStep.movers[isResult];
    recordIfCloser(ObstacleKind::ValueMismatch, mover.first, transitionAt(programs, mover).range,
                   [&] { return "gives " + describeCall(*rule.action, move.message) + describeValuesRead(rule); });
  });
  if (closestObstacle < ObstacleKind::GuardIsFalse)
    recordFailingGuard(rule);
}

void RejectionExplainer::visit(const NodeRef &state, const Row &values) {
  currentNode = state;
  currentRow = &values;
  ArrayRef<uint32_t> leadingComponents = event.kind->leadingComponents;
  if (values[context.rules.slotCount] != 0) {
    if (closestObstacle < ObstacleKind::StateMismatch ||
        (state->parent == closestNode && state->step &&
         is_contained(leadingComponents, context.rules.ruleOf(*state->step).leader())))
      compareWithLoggedState();
    return;
  }
  for (const StepRule *rule : candidateRulesIn(context.rules, values)) {
    if (!leadingComponents.empty() &&
        none_of(rule->participants, [&](uint32_t partner) { return is_contained(leadingComponents, partner); }))
      continue;
    for (const Event::ActionMatch &match : event.matches)
      if (binary_search(match.candidate->ruleIndices, rule - context.rules.stepRules.data()))
        explainRuleMismatch(*rule, match);
    auto offer = find_if(enabledMessagesByAction, [&](const auto &one) { return one.first == rule->action; });
    if (offer == enabledMessagesByAction.end())
      offer = enabledMessagesByAction.insert(offer, {rule->action, {}});
    if (offer->second.size() > tuning::MaxMessagesForAllowedEvents)
      continue;
    bool isPossible = false;
    context.stepper.forEachMove(*rule, values, {}, [&](const Move &move) {
      isPossible = true;
      if (move.step.leadsToError && rule->isUnlogged)
        recordErrorStep(ObstacleKind::ErrorBeforeEvent, move.step);
      else if (!move.step.leadsToError && rule->action)
        offer->second.insert(move.message);
    });
    const ProgramTransition &transition = *rule->transition;
    if (!is_contained(leadingComponents, rule->leader()))
      continue;
    if (!rule->isUnlogged)
      recordIfCloser(ObstacleKind::AtOtherLocation, rule->leader(), transition.range,
                     [&] { return transition.range.isValid() ? "is where it stands instead" : "does not offer it"; });
    else if (!isPossible && leadingComponents.size() == 1 && transition.to != ErrorLocation &&
             event.kind->locationsReachingSource[transition.to])
      recordIfCloser(ObstacleKind::BlockedBeforeEvent, rule->leader(), transition.range,
                     [&] { return "bars the way to it" + describeValuesRead(*rule); });
  }
  for (uint32_t leader : leadingComponents)
    if (context.rules.components[leader].locations[values[leader]].hasEnded)
      recordIfCloser(ObstacleKind::AtOtherLocation, leader, {}, [] { return "has ended"; });
}

/// Returns the calls that the model allows instead of the rejected event. An action with many possible messages is
/// listed once, without values.
std::vector<std::string> RejectionExplainer::allowedEvents() const {
  constexpr size_t MaxListedItems = 6;
  if (closestObstacle == ObstacleKind::StateMismatch) // The action is allowed, and only the state differs.
    return {};
  std::vector<std::string> texts;
  for (const auto &[action, messages] : enabledMessagesByAction)
    if (messages.size() > MaxListedItems)
      texts.push_back(describeCall(*action, {}));
    else
      for (const ScalarValues &message : messages)
        texts.push_back(describeCall(*action, message));
  return texts;
}

/// Returns true if the event is an operation that has no steps, because no component of the composition calls it.
static bool lacksCaller(const EventKind &kind, ValidationContext &context) {
  if (context.isOpenSystem || !kind.leadingComponents.empty())
    return false;
  auto offersIt = [&](const Participant::ParticipantAction &part) {
    return part.role == Participant::ParticipantAction::Role::ProvidedOperation &&
           !context.programs.labels->isTagged(part.labelInSystem) &&
           namePartsOf(context.programs.labels->path(part.labelInSystem)) == kind.candidates.front().action->parts;
  };
  return any_of(participantsOf(context.options.system, context.lowering),
                [&](const Participant &who) { return any_of(who.actions, offersIt); });
}

void explainRejectedEvent(ValidationContext &context, LogSearch &search, ArrayRef<LogSource> sources,
                          LogResult &result) {
  StubbornSuccessors &steps = search.successorGenerator;
  Row best, other;
  search.furthestNode->unpack(best);
  size_t chain = steps.chainWithEarliestEvent(best);
  const Event &event = *steps.nextEventOf(best, chain);
  result.file = sources[event.sourceIndex].name;
  result.line = event.line;
  result.column = event.column;
  result.reason = "no run explains " + event.text();
  std::vector<NodeRef> starts;
  for (const NodeRef &node : search.furthestStates()) {
    node->unpack(other);
    if (search.explainedEventCount(other) == search.explainedEventCount(best) &&
        (other[steps.pendingComparisonSlot] == 0 || std::cmp_equal(other[steps.pendingComparisonSlot], chain + 1)))
      starts.push_back(node);
  }
  RejectionExplainer finder(context, event, result);
  bool isComplete = visitUnloggedClosure(context, starts, tuning::MaxStatesToExplainRejection,
                                         [&](const NodeRef &node, const Row &row, bool) { finder.visit(node, row); });
  result.allowedEvents = finder.allowedEvents();
  if (lacksCaller(*event.kind, context))
    result.notes.push_back("no component calls '" + event.kind->action +
                           "', and an operation of a composition happens only if one does");
  if (!isComplete || search.hasPrunedSteps)
    result.notes.emplace_back("many states fit the log so far, and others of them may allow more");
  for (size_t otherChain = 0; steps.pendingComparisonSlot + 1 + otherChain < best.size(); ++otherChain)
    if (const Event *next = steps.nextEventOf(best, otherChain);
        next && otherChain != chain && !steps.blockingChain(best, *next))
      result.notes.push_back("the order leaves open whether " + sources[next->sourceIndex].name + ":" +
                             std::to_string(next->line) + " comes first, with " + next->text());
  result.lastSteps = displayRunTo(finder.closestNode ? *finder.closestNode : *search.furthestNode, context);
}

void explainErrorStep(ValidationContext &context, const NodeRef &state, const Row &row, LogResult &result) {
  ObstacleFinder(context, result).visitErrorSteps(state, row);
}

void explainDeadEnd(ValidationContext &context, ArrayRef<NodeRef> states, LogResult &result) {
  LogResult failure;
  ObstacleFinder finder(context, failure);
  const Watcher *violatedWatcher = nullptr;
  bool canContinue = false;
  auto visit = [&](const NodeRef &node, const Row &row, bool) {
    if (const Watcher *watcher = context.goalMonitors.violatedWatcher(row))
      violatedWatcher = watcher;
    else if (canContinue = canContinue || mayEventBeEnabled(context, row); !canContinue)
      finder.visitErrorSteps(node, row);
  };
  if (!visitUnloggedClosure(context, states, tuning::MaxStatesToExplainStuckSession, visit, nullptr,
                            /*followsWatchers=*/true) ||
      canContinue)
    return;
  result.blockingStatement = failure.blockingStatement;
  if (finder.closestNode)
    result.blockingReason = "no event can follow, and " + failure.blockingReason;
  else if (violatedWatcher)
    result.blockingReason = "no event can follow in a run that does not violate " + violatedWatcher->name;
  else
    result.blockingReason = "it is stuck: no event can follow, but not every component has ended or is idle";
}

} // namespace tenon::logs
