//===- GhostCode.h - The code that is only there to be judged -------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H
#define TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H

#include "QuestionChanges.h"

namespace tenon {

/// Finds the *ghost variables* of a model, whose values get nowhere but to goals and assertions. The stores to them
/// record what the program does. The time is quadratic in the text at worst.
class GhostCode {
public:
  /// If no run of the model is good, the fault may lie in what it records. With `trustsRecords` false, there are
  /// therefore no ghost variables and no predicates. The items must outlive this.
  GhostCode(const CodeItems &items, bool trustsRecords);

  /// The names of the ghost variables.
  const llvm::StringSet<> &variables() const { return names; }
  /// Returns the name of the ghost variable that an item stores to, or nothing.
  llvm::StringRef ghostStoredBy(const CodeItem &item) const { return stores.lookup(&item); }
  /// Whether a goal or an assertion reads a variable of this name.
  bool isJudged(llvm::StringRef variable) const { return judgedNames.contains(variable); }
  /// Whether the initial value of a variable is a part of the question. That holds of a ghost, and of a shared variable
  /// that a goal or an assertion reads.
  bool watchesStartOf(const ast::Declarator &variable) const {
    return watched.contains(variable.name.range.Start.getPointer());
  }
  /// Whether only `given` code stores to a shared variable, so that its value is up to the environment.
  bool belongsToGiven(llvm::StringRef variable) const { return ofGiven.contains(variable); }
  /// Whether a function computes a truth value from the state, and only goals and assertions call it.
  bool isPredicate(llvm::StringRef function) const { return predicates.contains(function); }

  /// Finds the assertions and ghost stores that a version has parted from their work, and the ghost stores that it has
  /// changed. The alignment begins with the items of this model.
  std::vector<QuestionChange> changesIn(const CodeAlignment &versions) const;

  const bool trustsRecords;

private:
  llvm::DenseMap<const CodeItem *, llvm::StringRef> stores;
  llvm::DenseSet<const char *> watched; ///< The names of these variables are declared here.
  llvm::StringSet<> names, judgedNames, predicates, ofGiven;
};

/// Returns where the variable stands to which an item only stores, or null. A `fetchAdd` whose result is dropped
/// counts.
const char *targetOfStore(const CodeItem &item);
/// The name of that variable, or nothing.
llvm::StringRef nameStoredBy(const CodeItem &item, const CodeItems &version);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H
