//===- Conjugates.cpp - Deriving symmetries by conjugation ----------------===//

#include "Conjugates.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

/// Returns the composition of two maps of components and locations, with `first` applied first.
static std::vector<StepSymmetry::Image> composedPlaces(ArrayRef<StepSymmetry::Image> first,
                                                       ArrayRef<StepSymmetry::Image> second) {
  std::vector<StepSymmetry::Image> both;
  for (const StepSymmetry::Image &one : first) {
    const StepSymmetry::Image &other = second[one.slot];
    std::vector<uint32_t> values;
    for (uint32_t location : seq<uint32_t>(std::max(one.values.size(), other.values.size())))
      values.push_back(other(one(location)));
    both.push_back({other.slot, is_sorted(values) ? std::vector<uint32_t>() : std::move(values)});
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
    : rotation(rotation), map(map), inversePlaces(map.places), inverseCounterparts(rotation.counterparts) {
  for (unsigned power = 2; power < rotation.order; ++power) {
    inversePlaces = composedPlaces(inversePlaces, map.places);
    inverseCounterparts = composedCounterparts(inverseCounterparts, rotation.counterparts);
  }
}

bool Conjugates::appliesTo(const StateMap &exchange) const {
  for (auto [slot, image] : enumerate(composedPlaces(inversePlaces, map.places)))
    if (image.slot != slot || !image.values.empty())
      return false;
  auto haveOneUnknown = [](const StateMap::Site &a, const StateMap::Site &b) { return a.unknown == b.unknown; };
  for (const StateMap *one : {&map, &exchange})
    for (auto [sites, target] : zip(one->sites, one->targets))
      if (!std::ranges::equal(sites, one->sites[target], haveOneUnknown))
        return false;
  return true;
}

std::vector<StepSymmetry::Image> Conjugates::placesOfPrecedingSwap(ArrayRef<StepSymmetry::Image> places) const {
  return composedPlaces(composedPlaces(map.places, places), inversePlaces);
}

StepSymmetry::Counterparts Conjugates::counterpartsOfPreceding(const StepSymmetry::Counterparts &counterparts) const {
  return composedCounterparts(composedCounterparts(rotation.counterparts, counterparts), inverseCounterparts);
}

} // namespace tenon
