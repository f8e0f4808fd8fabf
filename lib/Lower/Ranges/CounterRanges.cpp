//===- CounterRanges.cpp - Inferring the ranges of counters ---------------===//
//
// The interval analysis runs on the locations of one component, for one variable at a time. Each run can use the ranges
// that the earlier ones have found.
//
//===----------------------------------------------------------------------===//

#include "CounterRanges.h"

#include "tenon/Core/Program/IntervalFixpoint.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

std::optional<SmallDomain> smallDomainWithin(const TermBounds &bounds) {
  ProgramVariable type;
  type.sort = Sort::integer();
  type.low = bounds.low;
  type.high = bounds.high;
  return bounds.low && bounds.high ? smallDomainOf(type) : std::nullopt;
}

/// The edges that leave each location of a program. An additional last node represents ERROR.
using EdgesByLocation = std::vector<std::vector<IntervalEdge>>;

static EdgesByLocation edgesByLocation(const Program &program) {
  EdgesByLocation edges(program.locations.size() + 1);
  for (const ProgramTransition &step : program.transitions) {
    const ProgramAction &action = step.action.secondHalfOrWhole();
    IntervalEdge &edge = edges[step.from].emplace_back();
    edge.target = step.to == ErrorLocation ? program.locations.size() : step.to;
    for (Term guard : {action.guard, action.guardAfter})
      if (guard)
        edge.guards.push_back(guard);
    for (const ProgramAction::Store &store : action.stores)
      if (!store.index)
        edge.updates.push_back({store.variable, store.value});
  }
  return edges;
}

/// Returns the likely bounds of a counter: the numbers in the guards and increments that read it, and their neighbors.
static std::vector<int64_t> wideningThresholdsOf(VariableId id, const Program &program, TermContext &terms) {
  std::set<int64_t> thresholds;
  RangeSimplifier ranges(program.variables, terms);
  auto addNumbersOf = [&](Term term) {
    if (!term || !is_contained(variablesOf(term), id))
      return;
    for (Term part : subtermsOf(term))
      if (auto values = part->sort().kind == SortKind::Int ? smallDomainWithin(ranges.bounds(part)) : std::nullopt)
        for (int64_t bound : {values->low, values->high})
          thresholds.insert({bound - 1, bound, bound + 1});
  };
  for (const ProgramTransition &step : program.transitions) {
    addNumbersOf(step.action.secondHalfOrWhole().guard);
    for (const ProgramAction::Store &store : step.action.secondHalfOrWhole().stores)
      if (store.variable == id)
        addNumbersOf(store.value);
  }
  return {thresholds.begin(), thresholds.end()};
}

static std::optional<SmallDomain> rangeOfCounter(VariableId id, const Program &program, const EdgesByLocation &edges,
                                                 TermContext &terms) {
  Term initial = program.variables[id].initial;
  ValueInterval first = initial ? ValueInterval::fromBounds(boundsOf(initial, program.variables)) : ValueInterval{0, 0};
  IntervalFixpoint fixpoint(program.variables, terms);
  fixpoint.track(
      {.id = id, .initial = ElementIntervals(first), .thresholds = wideningThresholdsOf(id, program, terms)});
  auto rangeSoFar = [&] { return smallDomainWithin(fixpoint.allValuesOf(id).hull().bounds()); };
  fixpoint.run(program.initial,
               [&](size_t location) { return rangeSoFar() ? ArrayRef(edges[location]) : ArrayRef<IntervalEdge>(); });
  return rangeSoFar();
}

void inferCounterRanges(Program &program, const ComponentModel &source, TermContext &terms) {
  size_t effort = 0;
  std::vector<BitVector> live;
  // No goal can read a local variable, so its initial value matters only if it is live at the start.
  auto startsUnseen = [&](VariableId id) {
    if (!source.variables[id].isLocal)
      return false;
    if (live.empty())
      live = liveVariables(program, program.variables.size());
    return !live[program.initial][id];
  };
  EdgesByLocation edges;
  for (auto [id, variable] : enumerate(program.variables)) {
    if (variable.sort.kind != SortKind::Int || variable.low || variable.isShared)
      continue;
    if (program.isShared || program.initial == ErrorLocation ||
        (effort += program.transitions.size()) > tuning::MaxCounterInferenceTransitions)
      return;
    if (!variable.initial && !startsUnseen(id))
      continue;
    if (edges.empty())
      edges = edgesByLocation(program);
    if (std::optional<SmallDomain> values = rangeOfCounter(id, program, edges, terms)) {
      variable.low = DynamicAPInt(values->low);
      variable.high = DynamicAPInt(values->high);
    }
  }
}

} // namespace tenon
