//===- RepairText.h - The text of a repaired model --------------*- C++ -*-===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H

#include "ConditionEdits.h"

namespace tenon {

/// Writes the repairs of one component into its definition.
struct RepairWriter {
  LoadedModel &loaded;
  const RepairTarget &target;
  size_t copy; ///< The repaired instance, as an index into `target.copies`.
  const ComponentRepair &repair;
  RepairedText &written;

  /// Writes the constraints as local edits, in `bestStyle` or else a later style. Takes the first text that `isCorrect`
  /// accepts, and returns its edits. Returns nullopt if there is none, or if traces were removed without a constraint.
  std::optional<ConditionEdits> writeConditions(ConditionStyle bestStyle,
                                                llvm::function_ref<bool(llvm::StringRef)> isCorrect) const;
  /// Marks states `reject` if that is all. Otherwise reprints the definition: a component as an automaton, a process
  /// with a local process for each state. Fails if the source language cannot express the repair.
  llvm::Error writeAutomaton() const;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H
