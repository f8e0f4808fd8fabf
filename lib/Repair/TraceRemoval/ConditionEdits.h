//===- ConditionEdits.h - Abduced conditions as edits of the source -------===//
//
// Assume-guarantee repair inserts a constraint as a step of its own. That step can commit a component to a branch which
// then waits. At the end of an error trace it comes too late, and only makes the trace non-accepting. So each condition
// is written where a programmer would put it: into a loop's condition, or into the guard of a step.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_CONDITIONEDITS_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_CONDITIONEDITS_H

#include "RepairTarget.h"

#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon {

/// The ways to write a condition, best first. Each also uses the later ones, where it does not apply.
enum class ConditionStyle {
  /// A loop ends when the condition fails at the start of its body, or repeats its input until the condition holds. So
  /// the component goes on where it would wait forever. That adds runs, which may violate the property.
  LoopCondition,
  Guard,      ///< A branch of a choice gets `when (c)`, and is not chosen while the condition fails.
  Constraint, ///< The condition is a step of its own, as in the paper: `assume(c);` or `[c] ->`.
};

struct ConditionEdits {
  std::vector<SourceEdit> edits;
  std::vector<std::string> changes; ///< A description of each change.
  bool matchesAutomaton = true;     ///< True if the edited component has exactly the steps of the repaired automaton.
};

/// Returns the edits that write the constraints of `repair` into the text of the component `target.copies[copy]`, or
/// nullopt if one has no place. The caller has to check the edited text, which may neither compile nor be correct.
std::optional<ConditionEdits> editsForConditions(LoadedModel &loaded, const RepairTarget &target, size_t copy,
                                                 const ComponentRepair &repair, ConditionStyle style);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_CONDITIONEDITS_H
