//===- PumpableCycle.cpp - Infinitely many error traces -------------------===//

#include "tenon/Repair/TraceRemoval/Abduction.h"
#include "tenon/Repair/TraceRemoval/ComponentRepair.h"
#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

bool isFinalViolation(const ProgramSystem &system, const Place &place) {
  return is_contained(place, ErrorLocation) && isViolation(system, place);
}

namespace {

/// The places that steps without constraints lead to. All of their runs are feasible.
class UnconstrainedGraph {
public:
  UnconstrainedGraph(const ProgramSystem &programSystem, uint32_t blamed) : system(programSystem), component(blamed) {}

  /// False if there are more than so many.
  bool explore(size_t maxPlaces);
  std::vector<std::string> findCycle();

private:
  struct Edge {
    uint32_t from, to;
    SystemStep step;
  };
  uint32_t numberOf(const Place &place);
  std::vector<bool> leadingToViolation() const;
  /// Edges of a shortest path; nullopt if there is none.
  std::optional<std::vector<uint32_t>> path(uint32_t from, function_ref<bool(uint32_t)> isTarget) const;
  bool isPumpable(const std::vector<uint32_t> &cycle, const std::vector<uint32_t> &behind) const;
  Word wordOfPath(const std::vector<uint32_t> &path) const;
  std::vector<std::string> describe(const std::vector<uint32_t> &path) const;

  const ProgramSystem &system;
  uint32_t component;
  mutable TraceAlphabet alphabet;
  std::vector<Place> places;
  std::map<std::vector<Location>, uint32_t> numbers;
  std::vector<Edge> edges;
  std::vector<std::vector<uint32_t>> outgoing; ///< Positions in `edges`, by place.
};

} // namespace

uint32_t UnconstrainedGraph::numberOf(const Place &place) {
  auto [entry, isNew] =
      numbers.try_emplace(std::vector<Location>(place.begin(), place.end()), static_cast<uint32_t>(places.size()));
  if (isNew)
    places.push_back(place);
  return entry->second;
}

bool UnconstrainedGraph::explore(size_t maxPlaces) {
  Term truth = system.terms->boolean(true);
  numberOf(initialPlace(system));
  for (uint32_t i = 0; i < places.size(); ++i) {
    outgoing.emplace_back();
    if (places.size() > maxPlaces)
      return false;
    if (isFinalViolation(system, places[i]))
      continue;
    for (SystemStep &step : stepsFrom(system, Place(places[i]))) {
      if (step.guard != truth || step.movers.front().first == system.components.size() ||
          transitionAt(system, step.movers.front()).action.kind == ActionKind::Constraint)
        continue;
      outgoing[i].push_back(static_cast<uint32_t>(edges.size()));
      uint32_t to = numberOf(step.target);
      edges.push_back({i, to, std::move(step)});
    }
  }
  return true;
}

std::vector<bool> UnconstrainedGraph::leadingToViolation() const {
  std::vector<std::vector<uint32_t>> before(places.size());
  for (const Edge &edge : edges)
    before[edge.to].push_back(edge.from);
  std::vector<bool> leads(places.size());
  std::vector<uint32_t> pending;
  for (uint32_t place = 0; place < places.size(); ++place)
    if (isViolation(system, places[place])) {
      leads[place] = true;
      pending.push_back(place);
    }
  while (!pending.empty()) {
    uint32_t place = pending.back();
    pending.pop_back();
    for (uint32_t source : before[place])
      if (!leads[source]) {
        leads[source] = true;
        pending.push_back(source);
      }
  }
  return leads;
}

std::optional<std::vector<uint32_t>> UnconstrainedGraph::path(uint32_t from,
                                                              function_ref<bool(uint32_t)> isTarget) const {
  if (isTarget(from))
    return std::vector<uint32_t>();
  std::vector<uint32_t> order{from};
  std::map<uint32_t, uint32_t> by; // The edge that a place was first reached by.
  for (size_t i = 0; i < order.size(); ++i)
    for (uint32_t edge : outgoing[order[i]]) {
      uint32_t to = edges[edge].to;
      if (!by.try_emplace(to, edge).second)
        continue;
      order.push_back(to);
      if (!isTarget(to))
        continue;
      std::vector<uint32_t> path{edge};
      while (edges[path.back()].from != from)
        path.push_back(by.at(edges[path.back()].from));
      std::reverse(path.begin(), path.end());
      return path;
    }
  return std::nullopt;
}

Word UnconstrainedGraph::wordOfPath(const std::vector<uint32_t> &path) const {
  std::vector<SystemStep> steps;
  for (uint32_t edge : path)
    steps.push_back(edges[edge].step);
  return wordOf(steps, component, system.components[component], alphabet);
}

/// Whether the words are different and, where a failure cuts off what follows, none continues another.
bool UnconstrainedGraph::isPumpable(const std::vector<uint32_t> &cycle, const std::vector<uint32_t> &behind) const {
  Word pumped = wordOfPath(cycle), rest = wordOfPath(behind);
  if (pumped.empty())
    return false;
  uint32_t last = behind.empty() ? edges[cycle.back()].to : edges[behind.back()].to;
  if (!isFinalViolation(system, places[last]))
    return true;
  Word longer;
  for (size_t i = 0; i <= rest.size() / pumped.size() + 1; ++i) {
    append_range(longer, pumped);
    Word whole = longer;
    append_range(whole, rest);
    if (ArrayRef(whole).take_front(rest.size()) == ArrayRef(rest))
      return false;
  }
  return true;
}

std::vector<std::string> UnconstrainedGraph::describe(const std::vector<uint32_t> &path) const {
  std::vector<std::string> steps;
  for (uint32_t edge : path)
    steps.push_back(describeStep(system, edges[edge].step));
  return steps;
}

std::vector<std::string> UnconstrainedGraph::findCycle() {
  std::vector<bool> leads = leadingToViolation();
  auto successor = [&](uint32_t place, size_t i) {
    return i < outgoing[place].size() ? std::optional(edges[outgoing[place][i]].to) : std::nullopt;
  };
  std::vector<uint32_t> part = findComponents(static_cast<uint32_t>(places.size()), successor).componentOfNode;
  auto isBad = [&](uint32_t place) { return isViolation(system, places[place]); };
  // Places are numbered breadth first, so the first edge that is on a cycle is nearest to the start.
  for (const Edge &edge : edges) {
    if (!leads[edge.to] || part[edge.from] != part[edge.to] || !transitionIn(edge.step, component))
      continue;
    std::vector<uint32_t> cycle{static_cast<uint32_t>(&edge - edges.data())};
    append_range(cycle, *path(edge.to, [&](uint32_t place) { return place == edge.from; }));
    std::optional<std::vector<uint32_t>> behind = path(edge.from, isBad);
    if (behind && isPumpable(cycle, *behind))
      return describe(cycle);
  }
  return {};
}

std::vector<std::string> findPumpableCycle(const ProgramSystem &system, uint32_t component) {
  UnconstrainedGraph graph(system, component);
  return graph.explore(tuning::MaxPumpableCycleStates) ? graph.findCycle() : std::vector<std::string>();
}

} // namespace tenon
