//===- NaiveThreads.cpp - Threads, from the definitions -------------------===//

#include "NaiveThreads.h"

#include "tenon/Support/LabelMaps.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::test {

static DataValue valueAt(const ConcreteState &state, Term term) {
  return evaluate(term, [&](VariableId id) { return state.values[id]; });
}

NaiveThreads::NaiveThreads(const ProgramSystem &source, size_t maxStates) : system(source) {
  ConcreteState first{initialPlace(system), {}};
  for (const ProgramVariable &variable : system.variables)
    first.values.push_back(variable.initial ? valueAt(first, variable.initial) : valueNearestZero(variable));
  states.push_back(first);
  for (; next < states.size() && states.size() <= maxStates; ++next)
    expand(next);
}

void NaiveThreads::expand(size_t from) {
  const ConcreteState state = states[from];
  edges.emplace_back();
  for (const SystemStep &step : stepsFrom(system, state.place)) {
    assert(step.inputs.empty() && "the system is closed");
    if (valueAt(state, step.guard).scalar() == Rational())
      continue;
    error |= isViolation(system, step.target);
    if (isViolation(system, step.target))
      continue;
    ConcreteState after{step.target, state.values};
    for (const SystemStep::Update &update : step.updates)
      after.values[update.variable] = valueAt(state, update.value);
    const ProgramAction &first = transitionAt(system, step.movers.front()).action;
    Edge edge{static_cast<size_t>(find(states, after) - states.begin()),
              system.labels->plainText(first.label).str(),
              {},
              {},
              false};
    edge.isCrash = StringRef(edge.label).ends_with("crash");
    bool reads = false;
    for (auto mover : step.movers) {
      const ProgramAction &action = transitionAt(system, mover).action;
      if (action.isOperation() && action.kind == ActionKind::Read)
        reads = action.stores.empty() || (!action.sentValues.empty() && all_of(action.stores, [&](const auto &store) {
                  return state.values[store.variable] == after.values[store.variable];
                }));
      else if (!system.components[mover.first].isBuffer && !edge.isCrash)
        edge.movers.insert(mover.first);
    }
    bool writes = any_of(first.stores, [&](const ProgramAction::Store &store) {
      return system.variables[store.variable].isShared &&
             (!first.guard || state.values[store.variable] != after.values[store.variable]);
    });
    if (writes || (!reads && first.label != LabelTable::Tau))
      edge.actors = edge.movers;
    if (edge.target == states.size())
      states.push_back(after);
    edges.back().push_back(edge);
  }
}

std::set<size_t> NaiveThreads::reachable(size_t from, function_ref<bool(const Edge &)> mayTake) const {
  std::set<size_t> seen{from};
  for (std::vector<size_t> work{from}; !work.empty();) {
    size_t state = work.back();
    work.pop_back();
    for (const Edge &edge : edges[state])
      if (mayTake(edge) && seen.insert(edge.target).second)
        work.push_back(edge.target);
  }
  return seen;
}

bool NaiveThreads::hasStuckThread() const {
  for (size_t state = 0; state < states.size(); ++state) {
    std::set<size_t> future = reachable(state, [](const Edge &edge) { return !edge.isCrash; });
    for (uint32_t thread = 0; thread < system.components.size(); ++thread) {
      auto getsOn = [&](size_t later) {
        const ProgramLocation &at = system.components[thread].locations[states[later].place[thread]];
        return at.end || at.idle ||
               any_of(edges[later], [&](const Edge &edge) { return edge.actors.contains(thread); });
      };
      if (none_of(future, getsOn))
        return true;
    }
  }
  return false;
}

bool NaiveThreads::isAble(uint32_t thread, size_t state) const {
  return any_of(edges[state], [&](const Edge &edge) { return edge.movers.contains(thread); });
}

bool NaiveThreads::starves(StringRef request, StringRef answer, StringRef variable) const {
  size_t id = find_if(system.variables, [&](const ProgramVariable &v) { return v.name == variable; }) -
              system.variables.begin();
  auto isInVain = [&](const Edge &edge) {
    return edge.label != answer && (variable.empty() || states[edge.target].values[id].scalar() == Rational());
  };
  std::vector<std::set<size_t>> future;
  future.reserve(states.size());
  for (size_t state = 0; state < states.size(); ++state)
    future.push_back(reachable(state, isInVain));
  std::set<size_t> waiting;
  for (const std::vector<Edge> &row : edges)
    for (const Edge &edge : row)
      if (edge.label == request && isInVain(edge))
        waiting.insert(future[edge.target].begin(), future[edge.target].end());
  // A run can go through all that leads back to a state. If that is only the state, and nobody is able to move, it
  // rests.
  return any_of(waiting, [&](size_t state) {
    auto leadsBack = [&](size_t other) { return future[other].contains(state); };
    return all_of(seq<uint32_t>(system.components.size()), [&](uint32_t thread) {
      return any_of(make_filter_range(future[state], leadsBack), [&](size_t other) {
        return !isAble(thread, other) || any_of(edges[other], [&](const Edge &edge) {
          return edge.movers.contains(thread) && isInVain(edge) && leadsBack(edge.target);
        });
      });
    });
  });
}

} // namespace tenon::test
