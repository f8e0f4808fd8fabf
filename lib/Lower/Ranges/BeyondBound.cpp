//===- BeyondBound.cpp - Whether a thread could move beyond a bound -------===//

#include "BeyondBound.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/Finite/LivenessSteps.h"

using namespace llvm;

namespace tenon {

/// Maps each location of `own` to the location of `other` at the same control point. Returns an empty vector if one is
/// missing.
static std::vector<Location> matchLocationsByControlPoint(const Program &own, const Program &other) {
  DenseMap<uint32_t, Location> byPoint;
  for (auto [number, location] : enumerate(other.locations))
    byPoint[location.controlPointId] = number;
  std::vector<Location> same;
  for (const ProgramLocation &location : own.locations) {
    if (!byPoint.contains(location.controlPointId))
      return {};
    same.push_back(byPoint[location.controlPointId]);
  }
  return same;
}

/// Lowers the system again without ranges, because `boundedSystem` omits code that only out-of-range values reach, such
/// as `when (now > 3)` for a `0..3`. Leaves `unboundedSystem` empty if some step can be lowered only with a range.
void BeyondBound::lowerUnboundedSystem() {
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  size_t mark = diagnostics.all().size();
  Lowered<ProgramSystem> unranged = lowerSystem(source, lowering, {.keepsChoices = true, .ranges = RangeTests::Never});
  diagnostics.takeSince(mark);
  if (!unranged)
    return;
  for (auto [own, theirs] : zip_equal(boundedSystem->components, unranged->components))
    if (unboundedLocationOf.emplace_back(matchLocationsByControlPoint(own, theirs)).empty())
      return;
  unboundedSystem = std::move(*unranged);
  unboundedSystem->variables = withoutRanges(std::move(unboundedSystem->variables));
  observeWriteOnlyVariables(*unboundedSystem);
  intervalAnalysis.emplace(*unboundedSystem, boundedSystem->variables, source.leaves, isPassiveComponent);
  if (FiniteStates::canEnumerate(*unboundedSystem))
    explicitSearch.emplace(*unboundedSystem, boundedSystem->variables, source.leaves, isPassiveComponent);
}

std::optional<ThreadRoles::FreedThreads> BeyondBound::unblockedThreads(StateMeaning state, const BitVector &waiting,
                                                                       const Budget &budget) {
  if (!std::exchange(isPrepared, true))
    lowerUnboundedSystem();
  if (lowering.theBudget().exceeded() != Budget::Limit::None)
    return std::nullopt;
  if (!unboundedSystem)
    return ThreadRoles::FreedThreads{BitVector(waiting.size()), waiting};
  for (auto [same, location] : zip_equal(unboundedLocationOf, state.locations))
    location = same[location];
  std::optional<BitVector> possible = intervalAnalysis->possiblyUnblockedThreads(state, waiting, budget);
  if (!possible)
    return std::nullopt;
  if (!explicitSearch || possible->none())
    return ThreadRoles::FreedThreads{BitVector(waiting.size()), std::move(*possible)};
  return explicitSearch->unblockedThreads(state, *possible, budget);
}

} // namespace tenon
