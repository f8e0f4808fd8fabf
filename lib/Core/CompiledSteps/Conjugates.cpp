//===- Conjugates.cpp - Deriving symmetries by conjugation ----------------===//

#include "Conjugates.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

/// Returns the composition of two maps of components and locations, with `first` applied first.
static std::vector<StepSymmetry::SlotImage> composeComponentImages(ArrayRef<StepSymmetry::SlotImage> first,
                                                                   ArrayRef<StepSymmetry::SlotImage> second) {
  std::vector<StepSymmetry::SlotImage> both;
  for (const StepSymmetry::SlotImage &one : first) {
    const StepSymmetry::SlotImage &other = second[one.targetSlot];
    std::vector<uint32_t> values;
    for (uint32_t location : seq<uint32_t>(std::max(one.imageOfValue.size(), other.imageOfValue.size())))
      values.push_back(other(one(location)));
    both.push_back({other.targetSlot, is_sorted(values) ? std::vector<uint32_t>() : std::move(values)});
  }
  return both;
}

static StepSymmetry::Counterparts composedCounterparts(const StepSymmetry::Counterparts &first,
                                                       const StepSymmetry::Counterparts &second) {
  StepSymmetry::Counterparts both(first.size());
  for (auto [middles, lasts] : zip(first, both))
    for (uint32_t middle : middles)
      for (uint32_t last : second[middle])
        if (!is_contained(lasts, last))
          lasts.push_back(last);
  return both;
}

Conjugates::Conjugates(const StepSymmetry &rotation, const StateMap &map)
    : rotation(rotation), rotationMap(map), inverseComponentImages(map.componentImages),
      inverseCounterparts(rotation.counterparts) {
  for (unsigned power = 2; power < rotation.cycleLength; ++power) {
    inverseComponentImages = composeComponentImages(inverseComponentImages, map.componentImages);
    inverseCounterparts = composedCounterparts(inverseCounterparts, rotation.counterparts);
  }
}

bool Conjugates::appliesTo(const StateMap &exchange) const {
  for (auto [slot, image] : enumerate(composeComponentImages(inverseComponentImages, rotationMap.componentImages)))
    if (image.targetSlot != slot || !image.imageOfValue.empty())
      return false;
  auto haveOneUnknown = [](const StateMap::GuardedPermutation &a, const StateMap::GuardedPermutation &b) {
    return a.guessVariable == b.guessVariable;
  };
  for (const StateMap *one : {&rotationMap, &exchange})
    for (auto [sites, target] : zip(one->permutationsOfVariable, one->targetOfVariable))
      if (!std::ranges::equal(sites, one->permutationsOfVariable[target], haveOneUnknown))
        return false;
  return true;
}

std::vector<StepSymmetry::SlotImage> Conjugates::imagesOfPrecedingSwap(ArrayRef<StepSymmetry::SlotImage> places) const {
  return composeComponentImages(composeComponentImages(rotationMap.componentImages, places), inverseComponentImages);
}

StepSymmetry::Counterparts
Conjugates::counterpartsOfPrecedingSwap(const StepSymmetry::Counterparts &counterparts) const {
  return composedCounterparts(composedCounterparts(rotation.counterparts, counterparts), inverseCounterparts);
}

} // namespace tenon
