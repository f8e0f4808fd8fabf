//===- FluentValuations.cpp - Reachable valuations of fluents -------------===//

#include "tenon/Core/Ltl/FluentValuations.h"

using namespace llvm;

namespace tenon {

bool FluentValuations::hasMatchingValuation(BitVector values, const BitVector &support) {
  if (support.none())
    return true;
  auto [entry, isNew] = projectionsBySupport.try_emplace(support);
  if (isNew)
    for (BitVector combination : valuations)
      entry->second.insert(combination &= support);
  return entry->second.contains(values &= support);
}

} // namespace tenon
