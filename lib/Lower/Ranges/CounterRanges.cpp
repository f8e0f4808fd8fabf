//===- CounterRanges.cpp - Inferring the ranges of counters ---------------===//
//
// An interval analysis of one variable at a time. At a loop head, an unstable bound is widened to the next threshold
// that the guards suggest.
//
//===----------------------------------------------------------------------===//

#include "CounterRanges.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/FiniteValues.h"

#include <set>

using namespace llvm;

namespace tenon {

std::optional<SmallDomain> smallDomainWithin(const TermBounds &bounds) {
  ProgramVariable type;
  type.sort = Sort::integer();
  type.low = bounds.low;
  type.high = bounds.high;
  return bounds.low && bounds.high ? smallDomainOf(type) : std::nullopt;
}

namespace {

class CounterAnalysis {
public:
  CounterAnalysis(const Program &program, VariableId id, TermContext &terms)
      : program(program), id(id), terms(terms), reached(program.locations.size()), growths(reached.size()) {}
  std::optional<SmallDomain> run();

private:
  static constexpr unsigned MaxGrowths = 12;

  void addThresholds(Term term);
  bool take(const ProgramTransition &step);
  void reach(Location location, SmallDomain values, bool goesBack);

  const Program &program;
  VariableId id;
  TermContext &terms;
  std::vector<std::optional<SmallDomain>> reached;
  std::vector<unsigned> growths;
  std::set<int64_t> thresholds;
  std::set<Location> pending;
  SmallDomain all;
};

} // namespace

void CounterAnalysis::addThresholds(Term term) {
  if (!term || !is_contained(variablesOf(term), id))
    return;
  RangeSimplifier intervals(program.variables, terms);
  for (Term part : subtermsOf(term))
    if (auto values = part->sort().kind == SortKind::Int ? smallDomainWithin(intervals.bounds(part)) : std::nullopt)
      for (int64_t bound : {values->low, values->high})
        thresholds.insert({bound - 1, bound, bound + 1});
}

void CounterAnalysis::reach(Location location, SmallDomain values, bool goesBack) {
  if (std::optional<SmallDomain> before = reached[location]) {
    values = hullOf(values, *before);
    if (values.size() == before->size())
      return;
    // After several widenings, jump to the outermost threshold. A loop that spawns threads has a threshold for each
    // value.
    bool isLate = growths[location] >= MaxGrowths / 2;
    if (auto above = thresholds.lower_bound(values.high);
        goesBack && values.high > before->high && above != thresholds.end())
      values.high = isLate ? *thresholds.rbegin() : *above;
    if (auto above = thresholds.upper_bound(values.low);
        goesBack && values.low < before->low && above != thresholds.begin())
      values.low = isLate ? *thresholds.begin() : *std::prev(above);
    growths[location] += goesBack;
  }
  reached[location] = values;
  pending.insert(location);
}

/// Propagates the variable's interval along a step. Returns false if the new interval is not small.
bool CounterAnalysis::take(const ProgramTransition &step) {
  const ProgramAction &action = step.action.general();
  Term old = terms.variable(id, Sort::integer()), value = old;
  RangeSimplifier intervals(program.variables, terms);
  intervals.assume(value, {DynamicAPInt(reached[step.from]->low), DynamicAPInt(reached[step.from]->high)});
  for (Term guard : {action.guard, action.guardAfter})
    if (guard && !intervals.assume(guard))
      return true;
  for (const ProgramAction::Store &store : action.stores)
    if (store.variable == id)
      value = store.value;
  std::optional<SmallDomain> values = smallDomainWithin(intervals.bounds(value));
  if (!values)
    return false;
  // Only a store adds to the inferred range, so that widening alone does not enlarge it.
  if (value != old)
    all = hullOf(all, *values);
  if (step.to != ErrorLocation)
    reach(step.to, *values, step.to <= step.from);
  return true;
}

std::optional<SmallDomain> CounterAnalysis::run() {
  Term initial = program.variables[id].initial;
  std::optional<SmallDomain> first = initial ? smallDomainWithin(boundsOf(initial, program.variables)) : SmallDomain();
  if (!first)
    return std::nullopt;
  for (const ProgramTransition &step : program.transitions) {
    addThresholds(step.action.general().guard);
    for (const ProgramAction::Store &store : step.action.general().stores)
      addThresholds(store.variable == id ? store.value : nullptr);
  }
  for (reach(program.initial, all = *first, /*goesBack=*/false); !pending.empty();) {
    Location at = pending.extract(pending.begin()).value();
    if (growths[at] > MaxGrowths ||
        !all_of(program.from(at), [&](const ProgramTransition &step) { return take(step); }))
      return std::nullopt;
  }
  return smallDomainWithin({DynamicAPInt(all.low), DynamicAPInt(all.high)});
}

void inferCounterRanges(Program &program, const ComponentModel &source, TermContext &terms) {
  constexpr size_t MaxEffort = 100'000;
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
  for (auto [id, variable] : enumerate(program.variables)) {
    if (variable.sort.kind != SortKind::Int || variable.low || variable.isShared)
      continue;
    if (program.isShared || program.initial == ErrorLocation || (effort += program.transitions.size()) > MaxEffort)
      return;
    if (!variable.initial && !startsUnseen(id))
      continue;
    if (std::optional<SmallDomain> values = CounterAnalysis(program, id, terms).run()) {
      variable.low = DynamicAPInt(values->low);
      variable.high = DynamicAPInt(values->high);
    }
  }
}

} // namespace tenon
