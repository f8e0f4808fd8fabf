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

/// Lowers the system again without ranges, because `boundedSystem` omits code that only out-of-range values reach, such as `when (now > 3)` for a `0..3`. Leaves `unboundedSystem` empty if some step can be lowered only with a range.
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
  intervals.emplace(*system, bounded->variables, source.leaves, isPassive);
  if (FiniteStates::canEnumerate(*system))
    runs.emplace(*system, bounded->variables, source.leaves, isPassive);
}

std::optional<ThreadRoles::FreedThreads> BeyondBound::unblockedThreads(StateMeaning state, const BitVector &waiting,
                                                                       const Budget &budget) {
  if (!std::exchange(isPrepared, true))
    prepare();
  if (lowering.theBudget().exceeded() != Budget::Limit::None)
    return std::nullopt;
  if (!system)
    return ThreadRoles::FreedThreads{BitVector(waiting.size()), waiting};
  for (auto [same, location] : zip_equal(locations, state.locations))
    location = same[location];
  std::optional<BitVector> possible = intervals->mayBeUnblocked(state, waiting, budget);
  if (!possible)
    return std::nullopt;
  if (!runs || possible->none())
    return ThreadRoles::FreedThreads{BitVector(waiting.size()), std::move(*possible)};
  return runs->unblockedThreads(state, *possible, budget);
}

} // namespace tenon
