//===- BeyondBound.cpp - Whether a thread could move beyond a bound -------===//

#include "BeyondBound.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/Finite/LivenessSteps.h"

using namespace llvm;

namespace tenon {

/// Maps each location of `own` to the location of `other` at the same control point. Returns an empty vector if one is
/// missing.
static std::vector<Location> sameLocations(const Program &own, const Program &other) {
  DenseMap<uint32_t, Location> byPoint;
  for (auto [number, location] : enumerate(other.locations))
    byPoint[location.point] = number;
  std::vector<Location> same;
  for (const ProgramLocation &location : own.locations) {
    if (!byPoint.contains(location.point))
      return {};
    same.push_back(byPoint[location.point]);
  }
  return same;
}

/// Lowers the system again without ranges, because `bounded` omits code that only out-of-range values reach, such as
/// `when (now > 3)` for a `0..3`. Leaves `system` empty if some step is valid only because of a range.
void BeyondBound::prepare() {
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  size_t mark = diagnostics.all().size();
  Lowered<ProgramSystem> unranged = lowerSystem(source, lowering, {.keepsChoices = true, .ranges = RangeTests::Never});
  diagnostics.takeSince(mark);
  if (!unranged)
    return;
  for (auto [own, theirs] : zip_equal(bounded->components, unranged->components))
    if (locations.emplace_back(sameLocations(own, theirs)).empty())
      return;
  system = std::move(*unranged);
  system->variables = withoutRanges(std::move(system->variables));
  observeWrites(*system);
  if (greatestCapacityOf(*bounded) != 0)
    roughIntervals.emplace(*system, bounded->variables, source.leaves, passive, BeyondIntervals::Lists::AsWhole);
  if (FiniteStates::canEnumerate(*system))
    runs.emplace(*system, bounded->variables, source.leaves, passive);
}

std::optional<ThreadRoles::Freed> BeyondBound::freed(StateMeaning state, const BitVector &waiting,
                                                     const Budget &budget) {
  if (!std::exchange(isPrepared, true))
    prepare();
  if (lowering.theBudget().exceeded() != Budget::Limit::None)
    return std::nullopt;
  if (!system)
    return ThreadRoles::Freed{BitVector(waiting.size()), waiting};
  for (auto [same, location] : zip_equal(locations, state.locations))
    location = same[location];
  std::optional<BitVector> open = roughIntervals ? roughIntervals->mayBeFreed(state, waiting, budget) : waiting;
  if (!open)
    return std::nullopt;
  // Try a short search first. Most threads move within a few steps, and that is much cheaper than interval analysis.
  constexpr uint64_t FewSteps = 1000;
  std::optional<ThreadRoles::Freed> soon = runs && open->any() ? runs->freed(state, *open, budget, FewSteps)
                                                               : ThreadRoles::Freed{BitVector(waiting.size()), *open};
  if (!soon || soon->perhaps.none())
    return soon;
  if (!intervals)
    intervals.emplace(*system, bounded->variables, source.leaves, passive, BeyondIntervals::Lists::ByPlaces);
  std::optional<BitVector> possible = intervals->mayBeFreed(state, soon->perhaps, budget);
  if (!possible)
    return std::nullopt;
  if (!runs || possible->none())
    return ThreadRoles::Freed{std::move(soon->surely), std::move(*possible)};
  std::optional<ThreadRoles::Freed> later = runs->freed(state, *possible, budget);
  if (later)
    later->surely |= soon->surely;
  return later;
}

} // namespace tenon
