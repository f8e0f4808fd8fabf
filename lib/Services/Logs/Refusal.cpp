//===- Refusal.cpp - Why the model cannot do an event ---------------------===//

#include "Refusal.h"

#include "UnloggedClosure.h"
#include "Witness.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Lower/Processes/Participants.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

namespace {

/// Finds the statement that best explains why the model is blocked, and records it in a LogResult.
class ObstacleFinder {
public:
  ObstacleFinder(Subject &system, LogResult &outcome) : subject(system), programs(system.programs), result(outcome) {}

  /// Considers each step from this state that leads to ERROR as the explanation.
  void visitFailures(const NodeRef &state, const Row &values);

  NodeRef nearest;

protected:
  /// What prevents an event. With later enumerators the model came closer to the event, so they explain it better.
  enum class Nearness { None, Elsewhere, Waits, FailsBefore, Guard, OtherValue, Fails, OtherState };

  void note(Nearness how, uint32_t component, SMRange statement, function_ref<std::string()> clause);
  void noteFailure(Nearness how, const FlatStep &step);
  std::string valuesRead(const StepRule &rule) const;

  Subject &subject;
  const ProgramSystem &programs;
  LogResult &result;
  NodeRef node;
  const Row *row = nullptr;
  Nearness nearness = Nearness::None;
};

/// Finds the state in which the model comes closest to taking a rejected event.
class RefusalFinder : public ObstacleFinder {
public:
  RefusalFinder(Subject &system, const Event &refused, LogResult &outcome)
      : ObstacleFinder(system, outcome), event(refused) {}

  void visit(const NodeRef &state, const Row &values);
  std::vector<std::string> allowedEvents() const;

private:
  void compareState();
  void tryRule(const StepRule &rule, const Event::ActionMatch &way);
  void blameGuard(const StepRule &rule);
  std::string valueText(unsigned slot, int64_t value) const;

  const Event &event;
  std::vector<std::pair<const NamedAction *, std::set<Numbers>>> offers;
};

} // namespace

void ObstacleFinder::note(Nearness how, uint32_t component, SMRange statement, function_ref<std::string()> clause) {
  constexpr size_t LongStatement = 80;
  if (how <= nearness)
    return;
  nearness = how;
  nearest = node;
  result.statement = {statement};
  locate(result.statement, subject.lowering);
  const Program &refuser = programs.components[component];
  result.refusal = refuser.shownName.empty() ? refuser.name : refuser.shownName;
  if (statement.isValid()) {
    SmallVector<StringRef> words;
    SplitString(StringRef(statement.Start.getPointer(), statement.End.getPointer() - statement.Start.getPointer()),
                words);
    std::string text = join(words, " ");
    result.refusal = "`" + text.substr(0, LongStatement) + (text.size() > LongStatement ? "...` of " : "` of ") +
                     result.refusal + " at " + result.statement.text();
  }
  result.refusal += " " + clause();
}

std::string RefusalFinder::valueText(unsigned slot, int64_t value) const {
  VariableId id = subject.stepper.variableAt(slot);
  const ProgramVariable &variable = programs.variables[id];
  DataType named = variable.item;
  unsigned element = slot - subject.rules.slots.slotOf(id);
  if (named.isSet()) {
    std::vector<Rational> member = named.element().valueAt(DynamicAPInt(element % named.size()));
    return textOf(named.element(), member) + (value != 0 ? " in " : " not in ") + variable.name;
  }
  bool isArray = variable.sort.kind == SortKind::Array;
  std::string name = variable.name + (isArray ? "[" + std::to_string(element) + "]" : "");
  DeclaredVariables declared(programs);
  if (const DeclaredVariable *whole = isArray ? declared.find(id) : nullptr)
    if (VariableCell cell = declared.cellOf({id, element}); cell.type.isScalar())
      name = whole->owner + whole->root + cell.path;
  return name + " = " +
         printValue({isArray ? variable.sort.elementSort() : variable.sort, {DynamicAPInt(value)}}, named);
}

/// Truncates the arrays of each buffer to the messages that it currently holds.
static void dropUnusedSlots(const Rules &rules, ConcreteState &state) {
  auto count = [](const Rational &number) { return static_cast<size_t>(static_cast<int64_t>(number.numerator)); };
  for (auto [program, own] : zip(rules.system.components, rules.components))
    for (VariableId id = own.first + 1; program.isBuffer && id < own.end; ++id) {
      auto &elements = state.values[id].elements.edit();
      elements.resize(divideCeil(elements.size() * count(state.values[own.first].scalar()),
                                 count(*rules.system.variables[own.first].high)));
    }
}

std::string ObstacleFinder::valuesRead(const StepRule &rule) const {
  constexpr size_t Few = 6;
  ConcreteState state = subject.stepper.concrete(*row);
  dropUnusedSlots(subject.rules, state);
  const StepSlots &slots = subject.rules.slots;
  std::vector<std::string> texts;
  DeclaredVariables declared(programs);
  for (auto [id, variable] : enumerate(programs.variables)) {
    if (variable.isScratch || state.values[id].elements.empty() || texts.size() == Few ||
        rule.access.reads.find_first_in(slots.slotOf(id), slots.slotOf(id + 1)) < 0)
      continue;
    const DeclaredVariable *whole = declared.find(id);
    std::string text = whole && whole->type.mayHaveUnusedSlots()
                           ? whole->owner + whole->root + " = " + namedTextOf(whole->type, whole->valueIn(state.values))
                           : variable.name + " = " + printValue(state.values[id], variable.item);
    if (!is_contained(texts, text))
      texts.push_back(std::move(text));
  }
  return texts.empty() ? "" : ", with " + join(texts, ", ");
}

void ObstacleFinder::noteFailure(Nearness how, const FlatStep &step) {
  for (auto mover : step.original.movers)
    if (step.original.target[mover.first] == ErrorLocation)
      note(how, mover.first, transitionAt(programs, mover).range,
           [&] { return "goes to ERROR" + valuesRead(subject.rules.of(step)); });
}

void ObstacleFinder::visitFailures(const NodeRef &state, const Row &values) {
  node = state;
  row = &values;
  for (const StepRule *rule : rulesAt(subject.rules, values))
    subject.stepper.take(*rule, values, {}, [&](const Move &move) {
      if (move.step.fails)
        noteFailure(Nearness::FailsBefore, move.step);
    });
}

/// Returns the rule of the most recent step before `state` that may have written the slot, or else of the last step.
static const StepRule &lastRuleFor(unsigned slot, const Node &state, const Rules &rules) {
  const Node *last = &state;
  while (!last->step)
    last = last->parent.get();
  for (const Node *past = last; past; past = past->parent.get())
    if (past->step && rules.of(*past->step).access.writes[slot])
      return rules.of(*past->step);
  return rules.of(*last->step);
}

void RefusalFinder::compareState() {
  for (const auto &given : event.state)
    if (int64_t own = (*row)[given.first];
        own != given.second && (own != Unspecified || !subject.stepper.isInDomain(given.first, given.second))) {
      const StepRule &rule = lastRuleFor(given.first, *node, subject.rules);
      nearness = Nearness::None; // Prefer a later state, which has taken more of the steps after the event.
      return note(Nearness::OtherState, rule.leader(), rule.transition->range, [&] {
        return "leaves " + (own == Unspecified ? "another value" : valueText(given.first, own)) + ", but the log has " +
               valueText(given.first, given.second);
      });
    }
}

void RefusalFinder::blameGuard(const StepRule &rule) {
  auto holds = [&](const ProgramTransition &one) {
    return subject.stepper.evaluator.holds(one.action.guard, subject.stepper.valuesIn(*row));
  };
  std::pair culprit(rule.leader(), rule.transition);
  for (uint32_t partner : drop_begin(rule.partners)) {
    if (!holds(*culprit.second))
      continue;
    ArrayRef<ProgramTransition> own = programs.components[partner].from((*row)[partner]);
    const auto *same =
        find_if(own, [&](const ProgramTransition &one) { return one.action.label == rule.transition->action.label; });
    if (same == own.end())
      return note(Nearness::Waits, partner, own.empty() ? SMRange() : own.front().range,
                  [] { return "does not take part"; });
    if (!holds(*same) || same->action.guardAfter)
      culprit = {partner, same};
  }
  note(Nearness::Guard, culprit.first, culprit.second->range, [&] { return "refuses it" + valuesRead(rule); });
}

/// Records why a rule does not produce the event. Only the arguments of an input are fixed to the logged values, so
/// that the report can show which values the model would give instead.
void RefusalFinder::tryRule(const StepRule &rule, const Event::ActionMatch &way) {
  ArrayRef<int64_t> given = ArrayRef(way.message).take_front(rule.isInput ? rule.action->type->argumentScalars : 0);
  subject.stepper.take(rule, *row, given, [&](const Move &move) {
    if (move.step.fails)
      return noteFailure(Nearness::Fails, move.step);
    bool isResult = rule.reader && ArrayRef(move.message)
                                       .take_front(rule.action->type->argumentScalars)
                                       .equals(ArrayRef(way.message).take_front(rule.action->type->argumentScalars));
    auto mover = move.step.original.movers[isResult];
    note(Nearness::OtherValue, mover.first, transitionAt(programs, mover).range,
         [&] { return "gives " + describeCall(*rule.action, move.message) + valuesRead(rule); });
  });
  if (nearness < Nearness::Guard)
    blameGuard(rule);
}

void RefusalFinder::visit(const NodeRef &state, const Row &values) {
  constexpr size_t ManyMessages = 1024;
  node = state;
  row = &values;
  ArrayRef<uint32_t> leadingComponents = event.kind->leadingComponents;
  if (values[subject.rules.width] != 0) {
    if (nearness < Nearness::OtherState || (state->parent == nearest && state->step &&
                                            is_contained(leadingComponents, subject.rules.of(*state->step).leader())))
      compareState();
    return;
  }
  for (const StepRule *rule : rulesAt(subject.rules, values)) {
    if (!leadingComponents.empty() &&
        none_of(rule->partners, [&](uint32_t partner) { return is_contained(leadingComponents, partner); }))
      continue;
    for (const Event::ActionMatch &way : event.matches)
      if (binary_search(way.reading->rules, rule - subject.rules.all.data()))
        tryRule(*rule, way);
    auto offer = find_if(offers, [&](const auto &one) { return one.first == rule->action; });
    if (offer == offers.end())
      offer = offers.insert(offer, {rule->action, {}});
    if (offer->second.size() > ManyMessages)
      continue;
    bool isPossible = false;
    subject.stepper.take(*rule, values, {}, [&](const Move &move) {
      isPossible = true;
      if (move.step.fails && rule->isUnlogged)
        noteFailure(Nearness::FailsBefore, move.step);
      else if (!move.step.fails && rule->action)
        offer->second.insert(move.message);
    });
    const ProgramTransition &transition = *rule->transition;
    if (!is_contained(leadingComponents, rule->leader()))
      continue;
    if (!rule->isUnlogged)
      note(Nearness::Elsewhere, rule->leader(), transition.range,
           [&] { return transition.range.isValid() ? "is where it stands instead" : "does not offer it"; });
    else if (!isPossible && leadingComponents.size() == 1 && transition.to != ErrorLocation &&
             event.kind->reachesSource[transition.to])
      note(Nearness::Waits, rule->leader(), transition.range, [&] { return "bars the way to it" + valuesRead(*rule); });
  }
  for (uint32_t leader : leadingComponents)
    if (subject.rules.components[leader].at[values[leader]].hasEnded)
      note(Nearness::Elsewhere, leader, {}, [] { return "has ended"; });
}

/// Returns the calls that the model allows instead of the rejected event. An action with many possible messages is listed
/// once, without values.
std::vector<std::string> RefusalFinder::allowedEvents() const {
  constexpr size_t Few = 6;
  if (nearness == Nearness::OtherState) // The action is allowed, and only the state differs.
    return {};
  std::vector<std::string> texts;
  for (const auto &[action, messages] : offers)
    if (messages.size() > Few)
      texts.push_back(describeCall(*action, {}));
    else
      for (const Numbers &message : messages)
        texts.push_back(describeCall(*action, message));
  return texts;
}

/// Returns true if the event is an operation that has no steps, because no component of the composition calls it.
static bool lacksCaller(const EventKind &kind, Subject &subject) {
  if (subject.isOpen || !kind.leadingComponents.empty())
    return false;
  auto offersIt = [&](const Participant::Part &part) {
    return part.role == Participant::Part::Role::Offer && !subject.programs.labels->isTagged(part.label) &&
           partsOfPath(subject.programs.labels->path(part.label)) == kind.candidates.front().action->parts;
  };
  return any_of(participantsOf(subject.options.system, subject.lowering),
                [&](const Participant &who) { return any_of(who.parts, offersIt); });
}

void explainRefusal(Subject &subject, LogSearch &search, ArrayRef<LogSource> sources, LogResult &result) {
  constexpr size_t MaxStates = 256;
  StubbornSuccessors &steps = search.steps;
  Row best, other;
  search.best->unpack(best);
  size_t chain = steps.firstChain(best);
  const Event &event = *steps.nextOf(best, chain);
  result.file = sources[event.source].name;
  result.line = event.line;
  result.column = event.column;
  result.reason = "no run explains " + event.text();
  std::vector<NodeRef> starts;
  for (const NodeRef &node : search.furthestStates()) {
    node->unpack(other);
    if (search.explainedEventCount(other) == search.explainedEventCount(best) &&
        (other[steps.comparisonSlot] == 0 || std::cmp_equal(other[steps.comparisonSlot], chain + 1)))
      starts.push_back(node);
  }
  RefusalFinder finder(subject, event, result);
  bool isComplete = visitUnloggedClosure(subject, starts, MaxStates,
                                         [&](const NodeRef &node, const Row &row, bool) { finder.visit(node, row); });
  result.allowedEvents = finder.allowedEvents();
  if (lacksCaller(*event.kind, subject))
    result.notes.push_back("no component calls '" + event.kind->action +
                           "', and an operation of a composition happens only if one does");
  if (!isComplete || search.hasPrunedSteps)
    result.notes.emplace_back("many states fit the log so far, and others of them may allow more");
  for (size_t rival = 0; steps.comparisonSlot + 1 + rival < best.size(); ++rival)
    if (const Event *next = steps.nextOf(best, rival); next && rival != chain && !steps.blockingChain(best, *next))
      result.notes.push_back("the order leaves open whether " + sources[next->source].name + ":" +
                             std::to_string(next->line) + " comes first, with " + next->text());
  result.lastSteps = shownRunTo(finder.nearest ? *finder.nearest : *search.best, subject);
}

void explainFailure(Subject &subject, const NodeRef &state, const Row &row, LogResult &result) {
  ObstacleFinder(subject, result).visitFailures(state, row);
}

void explainDeadEnd(Subject &subject, ArrayRef<NodeRef> states, LogResult &result) {
  constexpr size_t MaxStates = 20'000;
  LogResult failure;
  ObstacleFinder finder(subject, failure);
  const Watcher *violatedWatcher = nullptr;
  bool goesOn = false;
  auto visit = [&](const NodeRef &node, const Row &row, bool) {
    if (const Watcher *watcher = subject.goalMonitors.violatedWatcher(row))
      violatedWatcher = watcher;
    else if (goesOn = goesOn || mayEventHappen(subject, row); !goesOn)
      finder.visitFailures(node, row);
  };
  if (!visitUnloggedClosure(subject, states, MaxStates, visit, nullptr, /*followsWatchers=*/true) || goesOn)
    return;
  result.statement = failure.statement;
  if (finder.nearest)
    result.refusal = "no event can follow, and " + failure.refusal;
  else if (violatedWatcher)
    result.refusal = "no event can follow in a run that does not violate " + violatedWatcher->name;
  else
    result.refusal = "it is stuck: no event can follow, but not every component has ended or is idle";
}

} // namespace tenon::logs
