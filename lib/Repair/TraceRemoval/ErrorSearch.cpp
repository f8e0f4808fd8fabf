//===- ErrorSearch.cpp - Error traces with a component replaced -----------===//

#include "ErrorSearch.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

/// The shortest row of steps to a violation, whatever the data; of these the first. Nullopt if there is none, or none
/// has been found among so many places.
std::optional<std::vector<SystemStep>> ErrorSearch::shortestWay(bool &isComplete) {
  const size_t placeLimit = trial.variables.empty() ? 2'000'000 : 200'000;
  struct Arrival {
    const Place *place;
    size_t parent, position;
  };
  std::set<Place> places{initialPlace(trial)};
  std::vector<Arrival> arrivals{{&*places.begin(), 0, 0}};
  isComplete = true;
  for (size_t i = 0; i < arrivals.size(); ++i) {
    if (isViolation(trial, *arrivals[i].place)) {
      std::vector<SystemStep> way;
      for (; i != 0; i = arrivals[i].parent)
        way.push_back(std::move(stepsFrom(trial, *arrivals[arrivals[i].parent].place)[arrivals[i].position]));
      std::reverse(way.begin(), way.end());
      return way;
    }
    if (arrivals.size() > placeLimit || isSpent() || (i % 1024 == 1023 && budget.exceeded() != Budget::Limit::None)) {
      isComplete = false;
      return std::nullopt;
    }
    std::vector<SystemStep> next = stepsFrom(trial, *arrivals[i].place);
    spend(next.size() + trial.components.size());
    for (auto [position, step] : enumerate(next))
      if (auto [entry, isNew] = places.insert(std::move(step.target)); isNew)
        arrivals.push_back({&*entry, i, position});
  }
  return std::nullopt;
}

std::vector<uint32_t> unlistedPartsIn(const SystemStep &step, const ProgramSystem &system, uint32_t component,
                                      Location location) {
  std::vector<uint32_t> positions;
  LabelId label = transitionAt(system, step.movers.front()).action.label;
  if (label == LabelTable::Tau || is_contained(make_first_range(step.movers), component))
    return positions;
  const Program &program = system.components[component];
  for (const ProgramTransition &part : program.transitionsFrom(location))
    if (part.action.kind == ActionKind::Event && part.action.label == label)
      positions.push_back(&part - program.transitions.data());
  return positions;
}

/// The component can prevent the failure of a partner by refusing their action, so that belongs to its trace.
static void listPartInFailure(SystemStep &last, const ProgramSystem &system, uint32_t component) {
  for (uint32_t position : unlistedPartsIn(last, system, component, last.target[component]))
    if (const ProgramTransition &part = system.components[component].transitions[position];
        part.action.terms().empty()) {
      last.movers.emplace_back(component, position);
      last.target[component] = part.to;
      return;
    }
}

SearchAnswer ErrorSearch::check(const Program &program) {
  SearchAnswer result;
  trial.components[component] = program;
  spend(tuning::WorkPerErrorSearch);
  bool isComplete = true;
  std::optional<std::vector<SystemStep>> way = shortestWay(isComplete);
  if (!way && isComplete) {
    result.verdict = Verdict::Holds;
    return result;
  }
  if (trial.variables.empty() || (!way && isSpent())) {
    if (way) {
      result.verdict = Verdict::Violated;
      result.run = std::move(*way);
    } else {
      Budget::Limit limit = budget.exceeded();
      result.reason = limit != Budget::Limit::None ? budget.describe(limit) : "the system has too many states";
    }
    return result;
  }
  ProgramAnswer answer = checkProgram(trial, options, budget);
  result.verdict = answer.verdict;
  result.reason = std::move(answer.reason);
  if (answer.run)
    result.run = answer.run->steps.expanded();
  if (!result.run.empty())
    listPartInFailure(result.run.back(), trial, component);
  return result;
}

std::optional<std::vector<uint32_t>> runOn(const TraceAutomaton &automaton, ArrayRef<Letter> word) {
  struct Arrival {
    uint32_t state, transition;
    size_t parent;
  };
  std::vector<std::vector<Arrival>> layers{{{automaton.initial, 0, 0}}};
  for (Letter letter : word) {
    std::vector<Arrival> next;
    for (auto [number, arrival] : enumerate(layers.back()))
      for (const TraceAutomaton::Edge &edge : automaton.edges[arrival.state])
        if (edge.letter == letter && none_of(next, [&](const Arrival &other) { return other.state == edge.to; }))
          next.push_back({edge.to, edge.transition, number});
    if (next.empty())
      return std::nullopt;
    layers.push_back(std::move(next));
  }
  auto end = find_if(layers.back(), [&](const Arrival &arrival) { return automaton.accepting[arrival.state]; });
  size_t at = end == layers.back().end() ? 0 : static_cast<size_t>(end - layers.back().begin());
  std::vector<uint32_t> transitions(word.size());
  for (size_t i = word.size(); i > 0; --i) {
    transitions[i - 1] = layers[i][at].transition;
    at = layers[i][at].parent;
  }
  return transitions;
}

std::vector<SystemStep> transferred(ArrayRef<SystemStep> run, uint32_t component, const Program &program,
                                    ArrayRef<uint32_t> transitions) {
  std::vector<SystemStep> result(run.begin(), run.end());
  Location location = program.initial;
  size_t next = 0;
  for (SystemStep &step : result) {
    bool hasFailed = step.target[component] == ErrorLocation;
    for (auto &[mover, position] : step.movers)
      if (mover == component) {
        position = transitions[next++];
        location = program.transitions[position].to;
      }
    step.target[component] = hasFailed ? ErrorLocation : location;
  }
  return result;
}

} // namespace tenon
