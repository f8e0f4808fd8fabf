//===- NeededLetters.h - Shrinks the alphabet of an interface -------------===//
//
// A weakest assumption tracks every variable, if only in order to allow everything after an impossible read. Without
// the letters (labels) of such a variable it is far smaller, and equivalent on all possible words.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_NEEDEDLETTERS_H
#define TENON_LIB_ENGINES_INTERFACE_NEEDEDLETTERS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// Returns `letters` without those that the interface does not need. Tries to remove each group of labels with a common
/// prefix, such as all accesses to one variable. A removal is kept if the interface gets smaller and still allows every
/// legal word of the system. Constructs one interface per group, and keeps the remaining groups if the budget runs out.
std::vector<LabelId> neededLetters(const Lts &system, std::vector<LabelId> letters, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_NEEDEDLETTERS_H
