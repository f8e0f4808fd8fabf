//===- PieceSteps.cpp - The steps of a few threads ------------------------===//

#include "PieceSteps.h"

#include "tenon/Core/Program/SharedMemory.h"

using namespace llvm;

namespace tenon {

constexpr uint64_t MaxTriedValues = 4096;

PieceSteps::PieceSteps(const ProgramSystem &system, ViewGraph &graph, WorkMeter &meter)
    : system(system), graph(graph), meter(meter), pieceNumbers(graph.threads.size() + 1) {
  assert(!system.monitor && "a monitor would read threads that a view lacks");
  auto pieceOf = [&](uint32_t component) { return find(graph.threads, component) - graph.threads.begin(); };
  graph.slots.resize(pieceNumbers.size());
  graph.pieces.resize(pieceNumbers.size());
  unsigned slot = 0;
  for (uint32_t component = 0; component < system.components.size(); ++component) {
    graph.slots[pieceOf(component)].push_back(slot++);
    live.push_back(liveVariables(system, component));
  }
  for (auto [id, variable] : enumerate(system.variables))
    for (size_t element = 0; element < layout.size(id); ++element, ++slot) {
      graph.slots[pieceOf(variable.component)].push_back(slot);
      if (variable.written && variable.written->isMutex)
        graph.holderSlots[slot] = 0;
      if (variable.written && variable.written->isCond)
        conditionSlots.push_back(slot);
    }
  for (unsigned &holder : make_second_range(graph.holderSlots))
    holder = graph.slots.back().emplace_back(slot++);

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

size_t PieceSteps::maxThreadsPerStep() const {
  size_t most = 0;
  for (const std::vector<uint32_t> &involved : make_first_range(rulesByThreads))
    most = std::max(most, involved.size());
  return most;
}

bool PieceSteps::isLiveOrObserved(VariableId id, ArrayRef<int64_t> row) const {
  const ProgramVariable &variable = system.variables[id];
  return variable.isShared || live[variable.component][row[variable.component]][id] ||
         is_contained(system.observed, id);
}

/// Resets the dead variables of a state, and projects it onto the threads that are present in the view `like`.
PieceSteps::View PieceSteps::viewOf(StateRow row, const View &like) {
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (size_t first = system.components.size() + layout.offset(id); !isLiveOrObserved(id, row))
      std::copy_n(&leastRow[first], layout.size(id), &row[first]);
  View view = like;
  for (size_t owner = 0; owner < view.size(); ++owner) {
    if (view[owner] == ViewGraph::Absent)
      continue;
    StateRow piece;
    for (unsigned slot : graph.slots[owner])
      piece.push_back(row[slot]);
    auto [entry, isNew] = pieceNumbers[owner].try_emplace(piece, graph.pieces[owner].size());
    if (isNew)
      graph.pieces[owner].push_back(std::move(piece));
    view[owner] = entry->second;
  }
  return view;
}

std::vector<PieceSteps::View> PieceSteps::initialStates() {
  ConcreteState state{initialPlace(system), {}};
  append_range(state.values, map_range(system.variables, leastValue));
  leastRow = steps.rowOf(state).value_or(StateRow());
  if (isViolation(system, state.place) || leastRow.empty()) {
    graph.outcome = leastRow.empty() ? ViewGraph::Outcome::TooManyValues : ViewGraph::Outcome::Fails;
    return {};
  }
  std::vector<VariableId> restricted = system.initially ? variablesOf(system.initially) : std::vector<VariableId>();
  std::vector<StepInput> open;
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.initial && (isLiveOrObserved(id, leastRow) || is_contained(restricted, id)))
      open.push_back({system.terms->variable(id, variable.sort), variable.low, variable.high});
  if (countValues(open) > MaxTriedValues) {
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
    row->resize(row->size() + graph.holderSlots.size(), -1);
    states.push_back(viewOf(std::move(*row), View(pieceNumbers.size())));
  });
  return states;
}

uint32_t PieceSteps::eventOf(const FlatStep &step) {
  ViewGraph::Event event;
  append_range(event.movers, make_first_range(step.original.movers));
  if (const ProgramAction &action = transitionAt(system, step.original.movers.front()).action; action.communicates()) {
    std::vector<DataValue> message;
    for (Term part : step.message) {
      std::optional<int64_t> number = steps.numberOf(part);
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
void PieceSteps::addMove(const FlatStep &step, const StateRow &row, const View &view, std::vector<Move> &moves) {
  StateRow next;
  if (step.fails || !steps.follow(step, next)) {
    graph.outcome = step.fails ? ViewGraph::Outcome::Fails : ViewGraph::Outcome::TooManyValues;
    return;
  }
  // Drop steps that change the set of threads waiting on a condition variable. A wait may always wake spuriously, so views need not track the waiters.
  if (step.original.isCut || any_of(conditionSlots, [&](unsigned slot) { return next[slot] != row[slot]; }))
    return;
  for (auto [mutex, holder] : graph.holderSlots)
    if (next[mutex] != row[mutex])
      next[holder] = next[mutex] != 0 ? static_cast<int64_t>(step.original.movers.front().first) : -1;
  moves.push_back({viewOf(std::move(next), view), eventOf(step)});
}

ArrayRef<PieceSteps::Move> PieceSteps::movesOf(const View &view) {
  constexpr Work WorkOfSlot = 50;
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
    if (place[rule.component] != rule.transition->from || !rule.isReadyAt(place))
      continue;
    for (const FlatStep &step : steps.stepsOf(number, place)) {
      if (countValues(step.inputs) > MaxTriedValues) {
        graph.outcome = ViewGraph::Outcome::TooManyValues;
        return moves;
      }
      forEachValue(step.inputs, [&](ArrayRef<DataValue> inputs) {
        meter.count(WorkOfSlot * row.size());
        if (steps.isEnabled(step, row, inputs))
          addMove(step, row, view, moves);
      });
    }
  }
  return moves;
}

} // namespace tenon
