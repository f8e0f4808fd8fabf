//===- GhostCode.h - The code that is only there to be judged -------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H
#define TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H

#include "CodeItems.h"

namespace tenon {

/// Finds the *ghost variables* of a model, whose values get nowhere but to goals and assertions. The stores to them
/// record what the program does. The time is quadratic in the text at worst.
class GhostCode {
public:
  explicit GhostCode(const CodeItems &items);

  /// Returns the ghost variables of this model whose values steer the program in another version, in the order of their
  /// names.
  std::vector<std::string> readBy(const GhostCode &version) const;
  /// The names of the variables whose values get to a goal or an assertion.
  const llvm::StringSet<> &judgedVariables() const { return judged; }
  /// Whether only `given` code stores to a shared variable, so that its value is up to the environment.
  bool belongsToGiven(llvm::StringRef variable) const { return ofGiven.contains(variable); }
  /// Whether a function computes a truth value from the state, and only goals and assertions call it.
  bool isPredicate(llvm::StringRef function) const { return predicates.contains(function); }

private:
  llvm::StringSet<> ghosts, judged, steering, predicates, ofGiven;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H
