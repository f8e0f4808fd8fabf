//===- MissingStepHints.h - Signs that a statement is missing -------------===//

#ifndef TENON_LIB_REPAIR_EDITS_MISSINGSTEPHINTS_H
#define TENON_LIB_REPAIR_EDITS_MISSINGSTEPHINTS_H

#include "SystemCode.h"

namespace tenon {

/// Finds the channels that have only senders or only receivers, and the variables that keep their initial value. Each
/// is a sign that a statement of the edited definition is missing.
class MissingStepHints {
public:
  MissingStepHints(const SystemCode &system, const Outline &own);

  /// Returns true if a new step receives from a channel that has no receiver, or stores to a variable that nothing
  /// changes.
  bool stronglySuggestsStep(const StepSummary &step) const;
  /// Returns true if a new step sends on a channel that has no sender, or reverses a flag or counter that changes in
  /// only one direction. These are weaker signs, because external inputs have no sender, and many variables are meant
  /// to be monotonic.
  bool weaklySuggestsStep(const StepSummary &step) const;
  /// Returns true if a variable is a plausible value for a new send at `place`. Either the definition assigns it and it
  /// has a value at `place`, or it is an uninitialized variable that the code does not use yet.
  bool isWorthSendingAt(llvm::StringRef variable, const char *place) const;

private:
  std::set<llvm::StringRef> channelsWithoutReceiver, channelsWithoutSender, initializedVariables, unchangedVariables,
      unusedInputs;
  std::map<llvm::StringRef, std::string> reversingValues; ///< For each variable that changes in only one direction, the
                                                          ///< value that would undo a change, such as `n-1` or `false`.
  /// For each variable, the source text from each assignment of it to the end of that assignment's block.
  std::map<llvm::StringRef, std::vector<llvm::StringRef>> codeAfterStores;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_MISSINGSTEPHINTS_H
