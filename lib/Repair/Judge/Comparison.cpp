//===- Comparison.cpp - How a fix differs from the faulty program ---------===//

#include "tenon/Repair/Judge/Comparison.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

void Comparison::addDifference(Difference::Kind kind, std::string sentence) {
  differences.insert(std::ranges::upper_bound(differences, kind, {}, &Difference::kind), {kind, std::move(sentence)});
}

bool Comparison::hasDifferenceOfKind(ArrayRef<Difference::Kind> kinds) const {
  return any_of(differences, [&](const Difference &one) { return is_contained(kinds, one.kind); });
}

std::vector<std::string> Comparison::descriptions() const {
  std::vector<std::string> all;
  append_range(all, map_range(differences, std::mem_fn(&Difference::description)));
  return all;
}

} // namespace tenon
