//===- GhostCode.h - The code that is only there to be judged -------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H
#define TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H

#include "CodeItems.h"

#include "tenon/Repair/Judge/Comparison.h"

#include <set>

namespace tenon {

/// Finds the *ghost variables* of a model, whose values get nowhere but to goals and assertions. The stores to them
/// record what the program does. The time is quadratic in the text at worst.
class GhostCode {
public:
  explicit GhostCode(const CodeItems &items);

  /// Adds the ghost variables of this model that another version reads in its program, or stores to by other
  /// statements. Adds the assertions too before which it newly waits for their own variables.
  void compareWith(const GhostCode &version, Comparison &comparison) const;
  /// The names of the variables whose values get to a goal or an assertion.
  const llvm::StringSet<> &judgedVariables() const { return judged; }
  /// Whether only `given` code stores to a shared variable, so that its value is up to the environment.
  bool belongsToGiven(llvm::StringRef variable) const { return ofGiven.contains(variable); }
  /// Whether a function computes a truth value from the state, and only goals and assertions call it.
  bool isPredicate(llvm::StringRef function) const { return predicates.contains(function); }

private:
  std::set<llvm::StringRef> ghosts;
  llvm::StringSet<> judged, steering, predicates, ofGiven;
  llvm::StringMap<std::multiset<std::string>> stores;     ///< By variable, this is the code of its stores.
  llvm::StringMap<std::multiset<std::string>> conditions; ///< These heads have nothing but such a store in a branch.
  std::set<std::string> awaitedAssertions; ///< A wait for one of their variables stands right before these.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H
