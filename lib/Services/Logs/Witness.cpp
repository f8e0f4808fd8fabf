//===- Witness.cpp - The run that a search has found ----------------------===//

#include "Witness.h"

using namespace llvm;

namespace tenon::logs {

/// Returns the nodes of the last `maxSteps` steps to `end`, preceded by the node in which they begin.
static std::vector<const Node *> pathTo(const Node &end, size_t maxSteps = SIZE_MAX) {
  std::vector<const Node *> path;
  for (const Node *node = &end; node && path.size() <= maxSteps; node = node->parent.get())
    path.push_back(node);
  std::reverse(path.begin(), path.end());
  return path;
}

/// Returns the first state of a path. Each unspecified slot gets the first value that it has later on the path.
static ConcreteState startStateOfPath(ArrayRef<const Node *> path, const ValidationContext &context) {
  Row first, later;
  path.front()->unpack(first);
  for (const Node *node : path) {
    if (!is_contained(first, Unspecified))
      break;
    node->unpack(later);
    for (auto [own, value] : zip(first, later))
      own = own == Unspecified ? value : own;
  }
  return context.stepper.toConcreteState(first);
}

static ConcreteMove moveTo(const Node &node, const ProgramSystem &system) {
  const SystemStep &step = node.step->sourceStep;
  std::vector<Term> names;
  for (const StepInput &input : step.inputs)
    names.push_back(input.name);
  return moveOf(
      system, step,
      toDataValues(names, ArrayRef(node.message).drop_front(names.empty() ? 0 : node.step->firstInputInMessage)));
}

RawRun rawRunTo(const Node &end, const ValidationContext &context) {
  std::vector<const Node *> path = pathTo(end);
  RawRun run{startStateOfPath(path, context).values, {}};
  for (const Node *node : path)
    if (node->step)
      run.moves.append(moveTo(*node, context.programs));
  return run;
}

static Run runInNetwork(ArrayRef<SystemStep> steps, const ValidationContext &context) {
  std::vector<Step> trace;
  for (const SystemStep &step : steps) {
    LabelId rule = transitionAt(context.programs, step.movers.front()).action.label;
    Step &added = trace.emplace_back(Step{context.network->visibleLabelOf(rule), rule, {}});
    for (auto [component, transition] : step.movers) {
      added.movers.push_back(component);
      added.targets.push_back(step.target[component]);
    }
  }
  return runOf(context.network, trace);
}

LoggedRun displayRunTo(const Node &end, ValidationContext &context, size_t maxSteps) {
  std::vector<const Node *> path = pathTo(end, maxSteps);
  LoggedRun shown;
  ProgramRun found;
  ConcreteState now = found.replay.initial = startStateOfPath(path, context);
  Place start = now.place;
  for (const Node *node : drop_begin(path)) {
    if (!node->step)
      continue;
    ConcreteMove move = moveTo(*node, context.programs);
    ConcreteState next;
    if (errorToBool(replayMove(context.programs, now, move).moveInto(next)))
      break;
    shown.eventPositionOfStep.emplace_back(node->sourceIndex, node->line);
    SystemStep step = node->step->sourceStep;
    step.target = next.place;
    found.steps.append(step);
    found.moves.append(move);
    now = std::move(next);
  }
  found.replay.length = found.moves.size();
  found.replay.problem = "the log does not say how the run ends";
  Run &run = shown.run;
  if (context.network && start == initialPlace(context.programs)) {
    run = runInNetwork(found.steps.expanded(), context);
  } else {
    std::vector<Term> values;
    for (const DataValue &value : found.replay.initial.values)
      values.push_back(constantOf(*context.programs.terms, value));
    auto exchangeStart = [&] {
      for (auto [variable, value] : zip(context.programs.variables, values))
        std::swap(variable.initial, value);
      for (auto [program, location] : zip(context.programs.components, start))
        std::swap(program.initial, location);
    };
    exchangeStart(); // Temporarily make the run's first state the initial one, since runOf() copies the system.
    run = runOf(context.programs, found);
    exchangeStart();
  }
  addSourceInfo(&run, context.lowering);
  assert(run.trace.size() == shown.eventPositionOfStep.size() && "each move is one step");
  return shown;
}

/// Returns true if a move from the state `before` has the action and the values of the event.
static bool moveMatchesEvent(const Event &event, const Node &node, const ConcreteMove &move,
                             const ConcreteState &before, const Rules &rules) {
  std::vector<Rational> message;
  auto valueOf = [&](VariableId id) { return id < FirstInput ? before.values[id] : move.inputs[id - FirstInput]; };
  for (Term part : node.step->sourceStep.message)
    append_range(message, evaluate(part, valueOf).elements);
  return any_of(event.matches, [&](const Event::ActionMatch &match) {
    return match.candidate->action == rules.ruleOf(*node.step).action && match.message.size() <= message.size() &&
           std::equal(match.message.begin(), match.message.end(), message.begin(),
                      [](int64_t logged, const Rational &value) {
                        return logged == Unspecified || value.numerator == logged;
                      });
  });
}

static bool explainsLog(const Node &end, const RawRun &run, const EventOrder &order, const ValidationContext &context) {
  ConcreteState now{initialPlace(context.programs), run.initialValues};
  std::vector<uint32_t> done(order.chains.size());
  SlotValues awaited;
  auto hasValue = [&](std::pair<unsigned, int64_t> given) {
    VariableId id = context.stepper.variableOfSlot(given.first);
    return now.values[id].elements[given.first - context.rules.slots.slotOf(id)].numerator == given.second;
  };
  auto move = run.moves.begin();
  uint64_t explained = 0;
  for (const Node *node : pathTo(end)) {
    if (!node->step)
      continue;
    bool isAllowed =
        node->precedesLogStart ? explained == 0 : node->line == 0 && context.rules.ruleOf(*node->step).isUnlogged;
    for (size_t chain = 0; chain < done.size() && !isAllowed && awaited.empty(); ++chain) {
      const Event *event = done[chain] < order.chains[chain].size() ? &order.chains[chain][done[chain]] : nullptr;
      isAllowed = event && event->line == node->line && event->sourceIndex == node->sourceIndex &&
                  moveMatchesEvent(*event, *node, *move, now, context.rules) &&
                  std::equal(event->predecessorCounts.begin(), event->predecessorCounts.end(), done.begin(),
                             std::less_equal<>());
      if (isAllowed) {
        ++done[chain];
        ++explained;
        awaited = event->loggedState;
      }
    }
    if (!isAllowed || errorToBool(replayMove(context.programs, now, *move++).moveInto(now)))
      return false;
    if (all_of(awaited, hasValue))
      awaited.clear();
  }
  return awaited.empty() && explained == order.eventCount && isInitialValuation(context.programs, run.initialValues);
}

void certifyRunTo(const Node &end, const EventOrder &order, const ValidationContext &context, LogResult &result) {
  RawRun run = rawRunTo(end, context);
  result.certified = explainsLog(end, run, order, context);
  if (!*result.certified || context.network)
    return;
  std::optional<reference::Replay> replayed =
      replayInInterpreter(*context.sourceSystem(), context.lowering, context.programs, run);
  result.certifiesOnlyLoweredModel = !replayed;
  result.certified = !replayed || replayed->outcome == reference::Replay::Outcome::Reproduced;
}

} // namespace tenon::logs
