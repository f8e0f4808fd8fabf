//===- NeededLetters.h - What an interface need not mention ---------------===//
//
// A weakest assumption follows each variable, if only to allow everything after a read that cannot happen. Without the
// letters of such a variable it is far smaller, and says the same about all words that can happen.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_NEEDEDLETTERS_H
#define TENON_LIB_ENGINES_INTERFACE_NEEDEDLETTERS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// Leaves out groups of letters with a common prefix, wherever the interface gets smaller and still allows each legal
/// word that the system can do. It constructs an interface for each group, and keeps the rest when the budget ends.
std::vector<LabelId> neededLetters(const Lts &system, std::vector<LabelId> letters, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_NEEDEDLETTERS_H
