//===- Witness.cpp - The run that a search has found ----------------------===//

#include "Witness.h"

using namespace llvm;

namespace tenon::logs {

/// Returns the nodes of the last `maxSteps` steps to `end`, preceded by the node in which they begin.
static std::vector<const Node *> pathTo(const Node &end, size_t most = SIZE_MAX) {
  std::vector<const Node *> path;
  for (const Node *node = &end; node && path.size() <= most; node = node->parent.get())
    path.push_back(node);
  std::reverse(path.begin(), path.end());
  return path;
}

/// Returns the first state of a path. Each unspecified slot gets the first value that it has later on the path.
static ConcreteState startOf(ArrayRef<const Node *> path, const Subject &subject) {
  Row first, later;
  path.front()->unpack(first);
  for (const Node *node : path) {
    if (!is_contained(first, Unspecified))
      break;
    node->unpack(later);
    for (auto [own, value] : zip(first, later))
      own = own == Unspecified ? value : own;
  }
  return subject.stepper.concrete(first);
}

static ConcreteMove moveTo(const Node &node, const ProgramSystem &system) {
  const SystemStep &step = node.step->original;
  std::vector<Term> names;
  for (const StepInput &input : step.inputs)
    names.push_back(input.name);
  return moveOf(system, step,
                valuesOf(names, ArrayRef(node.message).drop_front(names.empty() ? 0 : node.step->firstInput)));
}

RawRun rawRunTo(const Node &end, const Subject &subject) {
  std::vector<const Node *> path = pathTo(end);
  RawRun run{startOf(path, subject).values, {}};
  for (const Node *node : path)
    if (node->step)
      run.moves.append(moveTo(*node, subject.programs));
  return run;
}

static Run runInNetwork(ArrayRef<SystemStep> steps, const Subject &subject) {
  std::vector<Step> trace;
  for (const SystemStep &step : steps) {
    LabelId rule = transitionAt(subject.programs, step.movers.front()).action.label;
    Step &added = trace.emplace_back(Step{subject.network->visible(rule), rule, {}});
    for (auto [component, transition] : step.movers) {
      added.movers.push_back(component);
      added.targets.push_back(step.target[component]);
    }
  }
  return runOf(subject.network, trace);
}

LoggedRun shownRunTo(const Node &end, Subject &subject, size_t most) {
  std::vector<const Node *> path = pathTo(end, most);
  LoggedRun shown;
  ProgramRun found;
  ConcreteState now = found.replay.initial = startOf(path, subject);
  Place start = now.place;
  for (const Node *node : drop_begin(path)) {
    if (!node->step)
      continue;
    ConcreteMove move = moveTo(*node, subject.programs);
    ConcreteState next;
    if (errorToBool(replayMove(subject.programs, now, move).moveInto(next)))
      break;
    shown.events.emplace_back(node->source, node->line);
    SystemStep step = node->step->original;
    step.target = next.place;
    found.steps.append(step);
    found.moves.append(move);
    now = std::move(next);
  }
  found.replay.length = found.moves.size();
  found.replay.problem = "the log does not say how the run ends";
  Run &run = shown.run;
  if (subject.network && start == initialPlace(subject.programs)) {
    run = runInNetwork(found.steps.expanded(), subject);
  } else {
    std::vector<Term> values;
    for (const DataValue &value : found.replay.initial.values)
      values.push_back(constantOf(*subject.programs.terms, value));
    auto exchangeStart = [&] {
      for (auto [variable, value] : zip(subject.programs.variables, values))
        std::swap(variable.initial, value);
      for (auto [program, location] : zip(subject.programs.components, start))
        std::swap(program.initial, location);
    };
    exchangeStart(); // Temporarily make the run's first state the initial one, since runOf() copies the system.
    run = runOf(subject.programs, found);
    exchangeStart();
  }
  locate(&run, subject.lowering);
  assert(run.trace.size() == shown.events.size() && "each move is one step");
  return shown;
}

/// Returns true if a move from the state `before` has the action and the values of the event.
static bool isStepOf(const Event &event, const Node &node, const ConcreteMove &move, const ConcreteState &before,
                     const Rules &rules) {
  std::vector<Rational> message;
  auto valueOf = [&](VariableId id) { return id < FirstInput ? before.values[id] : move.inputs[id - FirstInput]; };
  for (Term part : node.step->original.message)
    append_range(message, evaluate(part, valueOf).elements);
  return any_of(event.matches, [&](const Event::ActionMatch &way) {
    return way.reading->action == rules.of(*node.step).action && way.message.size() <= message.size() &&
           std::equal(way.message.begin(), way.message.end(), message.begin(),
                      [](int64_t logged, const Rational &value) {
                        return logged == Unspecified || value.numerator == logged;
                      });
  });
}

static bool explainsLog(const Node &end, const RawRun &run, const EventOrder &order, const Subject &subject) {
  ConcreteState now{initialPlace(subject.programs), run.initialValues};
  std::vector<uint32_t> done(order.chains.size());
  SlotValues awaited;
  auto hasValue = [&](std::pair<unsigned, int64_t> given) {
    VariableId id = subject.stepper.variableAt(given.first);
    return now.values[id].elements[given.first - subject.rules.slots.slotOf(id)].numerator == given.second;
  };
  auto move = run.moves.begin();
  uint64_t explained = 0;
  for (const Node *node : pathTo(end)) {
    if (!node->step)
      continue;
    bool isAllowed = node->isBeforeLog ? explained == 0 : node->line == 0 && subject.rules.of(*node->step).isUnlogged;
    for (size_t chain = 0; chain < done.size() && !isAllowed && awaited.empty(); ++chain) {
      const Event *event = done[chain] < order.chains[chain].size() ? &order.chains[chain][done[chain]] : nullptr;
      isAllowed = event && event->line == node->line && event->source == node->source &&
                  isStepOf(*event, *node, *move, now, subject.rules) &&
                  std::equal(event->predecessorCounts.begin(), event->predecessorCounts.end(), done.begin(),
                             std::less_equal<>());
      if (isAllowed) {
        ++done[chain];
        ++explained;
        awaited = event->state;
      }
    }
    if (!isAllowed || errorToBool(replayMove(subject.programs, now, *move++).moveInto(now)))
      return false;
    if (all_of(awaited, hasValue))
      awaited.clear();
  }
  return awaited.empty() && explained == order.count && isInitialValuation(subject.programs, run.initialValues);
}

void certifyRunTo(const Node &end, const EventOrder &order, const Subject &subject, LogResult &result) {
  RawRun run = rawRunTo(end, subject);
  result.certified = explainsLog(end, run, order, subject);
  if (!*result.certified || subject.network)
    return;
  std::optional<reference::Replay> replayed =
      replayInSource(*subject.leaves(), subject.lowering, subject.programs, run);
  result.trustsTranslation = !replayed;
  result.certified = !replayed || replayed->outcome == reference::Replay::Outcome::Followed;
}

} // namespace tenon::logs
