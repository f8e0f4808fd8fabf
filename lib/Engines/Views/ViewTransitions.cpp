//===- ViewTransitions.cpp - The steps of a few threads -------------------===//

#include "ViewTransitions.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

ViewTransitions::ViewTransitions(const ProgramSystem &system, ViewGraph &graph, WorkMeter &meter)
    : system(system), graph(graph), meter(meter), localStateIds(graph.threads.size() + 1) {
  assert(!system.monitor && "a monitor would read threads that a view lacks");
  auto pieceOf = [&](uint32_t component) { return find(graph.threads, component) - graph.threads.begin(); };
  graph.slotsOfThread.resize(localStateIds.size());
  graph.localStates.resize(localStateIds.size());
  unsigned slot = 0;
  for (uint32_t component = 0; component < system.components.size(); ++component) {
    graph.slotsOfThread[pieceOf(component)].push_back(slot++);
    liveVariablesAt.push_back(liveVariables(system, component));
  }
  for (auto [id, variable] : enumerate(system.variables))
    for (size_t element = 0; element < layout.size(id); ++element, ++slot) {
      graph.slotsOfThread[pieceOf(variable.component)].push_back(slot);
      if (variable.sourcePath && variable.sourcePath->isMutex)
        graph.holderSlotOfMutex[slot] = 0;
      if (variable.sourcePath && variable.sourcePath->isCond)
        conditionVariableSlots.push_back(slot);
    }
  for (unsigned &holder : make_second_range(graph.holderSlotOfMutex))
    holder = graph.slotsOfThread.back().emplace_back(slot++);

  for (auto [number, rule] : enumerate(rules.all())) {
    std::vector<uint32_t> involved;
    for (uint32_t position = 0; position < graph.threads.size(); ++position) {
      auto isThread = [&](const SystemRule::Partner *partner) { return partner->component == graph.threads[position]; };
      if (rule.component == graph.threads[position] || any_of(rule.partners, isThread))
        involved.push_back(position);
    }
    rulesByThreads[involved].push_back(number);
  }
}

size_t ViewTransitions::maxThreadsPerStep() const {
  size_t most = 0;
  for (const std::vector<uint32_t> &involved : make_first_range(rulesByThreads))
    most = std::max(most, involved.size());
  return most;
}

bool ViewTransitions::isLiveOrObserved(VariableId id, ArrayRef<int64_t> row) const {
  const ProgramVariable &variable = system.variables[id];
  return variable.isShared || liveVariablesAt[variable.component][row[variable.component]][id] ||
         is_contained(system.observed, id);
}

/// Resets the dead variables of a state, and projects it onto the threads that are present in the view `like`.
ViewTransitions::View ViewTransitions::projectState(StateRow row, const View &like) {
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (size_t first = system.components.size() + layout.offset(id); !isLiveOrObserved(id, row))
      std::copy_n(&rowOfLeastValues[first], layout.size(id), &row[first]);
  View view = like;
  for (size_t owner = 0; owner < view.size(); ++owner) {
    if (view[owner] == ViewGraph::Absent)
      continue;
    StateRow piece;
    for (unsigned slot : graph.slotsOfThread[owner])
      piece.push_back(row[slot]);
    auto [entry, isNew] = localStateIds[owner].try_emplace(piece, graph.localStates[owner].size());
    if (isNew)
      graph.localStates[owner].push_back(std::move(piece));
    view[owner] = entry->second;
  }
  return view;
}

std::vector<ViewTransitions::View> ViewTransitions::initialStates() {
  ConcreteState state{initialPlace(system), {}};
  append_range(state.values, map_range(system.variables, valueNearestZero));
  rowOfLeastValues = steps.rowOf(state).value_or(StateRow());
  if (isViolation(system, state.place) || rowOfLeastValues.empty()) {
    graph.outcome = rowOfLeastValues.empty() ? ViewGraph::Outcome::TooManyValues : ViewGraph::Outcome::MayReachError;
    return {};
  }
  std::vector<VariableId> restricted = system.initially ? variablesOf(system.initially) : std::vector<VariableId>();
  std::vector<StepInput> open;
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.initial && (isLiveOrObserved(id, rowOfLeastValues) || is_contained(restricted, id)))
      open.push_back({system.terms->variable(id, variable.sort), variable.low, variable.high});
  if (countValues(open) > tuning::MaxViewFixpointValues) {
    graph.outcome = ViewGraph::Outcome::TooManyValues;
    return {};
  }

  std::vector<View> states;
  auto valueOf = [&](VariableId id) { return state.values[id]; };
  forEachValue(open, [&](ArrayRef<DataValue> values) {
    for (auto [variable, value] : zip(open, values))
      state.values[variable.name->variable()] = value;
    for (auto [variable, value] : zip(system.variables, state.values))
      if (variable.initial)
        value = evaluate(variable.initial, valueOf);
    if (system.initially && evaluate(system.initially, valueOf).scalar() == Rational())
      return;
    std::optional<StateRow> row = steps.rowOf(state);
    if (!row) {
      graph.outcome = ViewGraph::Outcome::TooManyValues;
      return;
    }
    row->resize(row->size() + graph.holderSlotOfMutex.size(), -1);
    states.push_back(projectState(std::move(*row), View(localStateIds.size())));
  });
  return states;
}

uint32_t ViewTransitions::eventOf(const FlatStep &step) {
  ViewGraph::Event event;
  append_range(event.participants, make_first_range(step.sourceStep.movers));
  if (const ProgramAction &action = transitionAt(system, step.sourceStep.movers.front()).action;
      action.communicates()) {
    std::vector<DataValue> message;
    for (Term part : step.message) {
      std::optional<int64_t> number = steps.evaluateToSlotValue(part);
      if (!number)
        graph.outcome = ViewGraph::Outcome::TooManyValues;
      message.push_back({part->sort(), {Rational(DynamicAPInt(number.value_or(0)))}});
    }
    event.channel = action.label;
    event.message = valueLabel(*system.labels, action, message);
  }
  auto [entry, isNew] = eventNumbers.try_emplace(event, graph.events.size());
  if (isNew)
    graph.events.push_back(std::move(event));
  return entry->second;
}

/// Executes a step that isEnabled() has just accepted, and appends the resulting move.
void ViewTransitions::addMove(const FlatStep &step, const StateRow &row, const View &view, std::vector<Move> &moves) {
  StateRow next;
  if (step.leadsToError || !steps.computeSuccessor(step, next)) {
    graph.outcome = step.leadsToError ? ViewGraph::Outcome::MayReachError : ViewGraph::Outcome::TooManyValues;
    return;
  }
  // Drop steps that change the set of threads waiting on a condition variable. A wait may always wake spuriously, so
  // views need not track the waiters.
  if (step.sourceStep.isCut || any_of(conditionVariableSlots, [&](unsigned slot) { return next[slot] != row[slot]; }))
    return;
  for (auto [mutex, holder] : graph.holderSlotOfMutex)
    if (next[mutex] != row[mutex])
      next[holder] = next[mutex] != 0 ? static_cast<int64_t>(step.sourceStep.movers.front().first) : -1;
  moves.push_back({projectState(std::move(next), view), eventOf(step)});
}

ArrayRef<ViewTransitions::Move> ViewTransitions::movesOf(const View &view) {
  auto [entry, isNew] = cachedMoves.try_emplace(view);
  std::vector<Move> &moves = entry->second;
  if (!isNew)
    return moves;
  std::vector<uint32_t> involved;
  for (uint32_t position = 0; position < graph.threads.size(); ++position)
    if (view[position] != ViewGraph::Absent)
      involved.push_back(position);
  StateRow row = graph.rowOf(view);
  Place place = steps.placeOf(row);
  for (uint32_t number : rulesByThreads[involved]) {
    const SystemRule &rule = rules.all()[number];
    if (place[rule.component] != rule.transition->from || !rule.arePartnersReadyAt(place))
      continue;
    for (const FlatStep &step : steps.stepsOf(number, place)) {
      if (countValues(step.inputs) > tuning::MaxViewFixpointValues) {
        graph.outcome = ViewGraph::Outcome::TooManyValues;
        return moves;
      }
      forEachValue(step.inputs, [&](ArrayRef<DataValue> inputs) {
        meter.count(tuning::WorkPerViewFixpointSlot * row.size());
        if (steps.isEnabled(step, row, inputs))
          addMove(step, row, view, moves);
      });
    }
  }
  return moves;
}

} // namespace tenon
