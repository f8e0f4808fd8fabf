//===- ReachedValues.cpp - The values that each slot can take -------------===//
//
// Models often declare a byte for a flag. A flow-insensitive interval analysis of the steps finds how few bits suffice.
//
//===----------------------------------------------------------------------===//

#include "StepReductions.h"

#include "tenon/Core/Program/IntervalFixpoint.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SmallVectorExtras.h"

using namespace llvm;

namespace tenon {

/// Extends the domain to include `more`, and returns true if it has grown.
static bool extendDomain(SmallDomain &domain, SmallDomain more) {
  SmallDomain before = std::exchange(domain, {std::min(domain.low, more.low), std::max(domain.high, more.high)});
  return domain.size() != before.size();
}

/// Returns true if a variable starts with a known value and is not Boolean. Booleans keep all their bits, because the
/// elements of a bit set must be adjacent.
static bool canBeNarrowed(const ProgramVariable &variable) {
  const Sort &sort = variable.sort;
  return (sort.kind == SortKind::Array ? sort.element : sort.kind) != SortKind::Bool && variable.initial &&
         !variable.initial->hasVariables();
}

/// Returns the widening thresholds for a variable: the bounds beyond which its field needs one more bit, as its range
/// grows from the initial values.
static std::vector<int64_t> bitWidthThresholds(ValueInterval initial, SmallDomain type) {
  std::vector<int64_t> thresholds;
  for (int64_t size = 2; std::cmp_less(size / 2, type.size()); size *= 2)
    append_values(thresholds, std::clamp(initial.high, type.low, type.high) - size + 1,
                  std::clamp(initial.low, type.low, type.high) + size - 1);
  llvm::sort(thresholds);
  return thresholds;
}

static std::vector<IntervalEdge> intervalEdgesOfSteps(const ProgramSystem &system, ArrayRef<StaticStep> steps) {
  std::vector<IntervalEdge> edges;
  for (const StaticStep &step : steps) {
    if (step.leadsToError || step.step.updates.empty())
      continue;
    IntervalEdge &edge = edges.emplace_back(IntervalEdge::fromStep(step.step, 0));
    for (auto [id, values] : step.variableBounds)
      edge.assumedBounds.emplace_back(system.terms->variable(id, system.variables[id].sort),
                                      ValueInterval{values.low, values.high}.bounds());
  }
  return edges;
}

/// Closes the ranges under the symmetries, because a search also stores images of reachable states. A renamed slot
/// keeps the lower bound of its type, since the renaming tables are indexed from there.
static void closeRangesUnderSymmetries(MutableArrayRef<SmallDomain> reached, ArrayRef<SmallDomain> types,
                                       ArrayRef<StepSymmetry> symmetries) {
  for (const StepSymmetry &symmetry : symmetries)
    for (const StepSymmetry::SortedSet &set : symmetry.setsToSort)
      for (unsigned slot : set.memberSlots)
        reached[slot] = types[slot];
  for (const StepSymmetry &symmetry : symmetries)
    for (auto [slot, image] : enumerate(symmetry.images)) {
      if (!image.imageOfValue.empty())
        reached[slot].low = types[slot].low;
      for (const StepSymmetry::RenamingExemption &exemption : image.exemptions)
        reached[exemption.conditionSlot].low = types[exemption.conditionSlot].low;
    }
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (const StepSymmetry &symmetry : symmetries)
      for (auto [slot, image] : enumerate(symmetry.images)) {
        SmallDomain values = reached[slot];
        for (uint32_t renamed : ArrayRef(image.imageOfValue).take_front(values.size()))
          values.high = std::max(values.high, values.low + renamed);
        hasGrown |= extendDomain(reached[image.targetSlot], values);
      }
}

std::vector<SmallDomain> findReachedValues(const ProgramSystem &system, const StepReductions &reductions) {
  const StepSlots &slots = *reductions.slots;
  const std::vector<SmallDomain> types = domainsOfSlots(system);
  auto narrowed = filter_to_vector(seq<VariableId>(system.variables.size()),
                                   [&](VariableId id) { return canBeNarrowed(system.variables[id]); });
  IntervalFixpoint fixpoint(system.variables, *system.terms);
  for (VariableId id : narrowed) {
    ElementIntervals initial(evaluate(system.variables[id].initial, [](VariableId) { return DataValue(); }));
    SmallDomain type = types[slots.slotOf(id)];
    fixpoint.track({id, initial, {type.low, type.high}, bitWidthThresholds(initial.hull(), type)});
  }
  fixpoint.run(intervalEdgesOfSteps(system, reductions.steps));

  std::vector<SmallDomain> reached = types;
  for (VariableId id : narrowed) {
    const ElementIntervals &elements = fixpoint.allValuesOf(id);
    for (int64_t i : seq(elements.length())) {
      ValueInterval values = elements.hull({i, i});
      reached[slots.slotOf(id) + i] = {values.low, values.high};
    }
  }
  closeRangesUnderSymmetries(reached, types, reductions.symmetries);
  return reached;
}

} // namespace tenon
