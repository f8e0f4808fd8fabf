//===- tenon/Core/Program/StepConditions.h - Conditions on whole steps ----===//
//
// A `bound` and an invariant with `old` constrain what all components of a step do together. So they are not part of
// any action, and stepsFrom() adds them to the guards of the steps. Neither needs a variable or a location.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_STEPCONDITIONS_H
#define TENON_CORE_PROGRAM_STEPCONDITIONS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Returns true if the monitor has a ProgramTransition::breach.
bool hasStepInvariant(const ProgramSystem &system);
/// Returns true if the system has a bound, and its monitor has a ProgramTransition::testsCutSteps.
bool watchesCutSteps(const ProgramSystem &system);
/// Returns the condition under which the monitor takes this transition together with a step that the bound cuts, or
/// null if it never does. The condition is over one or two copies of the variables, and is meaningless if one of its
/// variables has left its range.
Term testAfterCut(const ProgramTransition &transition, TermContext &terms);
/// Returns the variables that must never be reset as dead: those that the bound, `initially` or a
/// ProgramTransition::breach reads, and ProgramSystem::observed. There may be duplicates.
std::vector<VariableId> observedVariables(const ProgramSystem &system);
/// Returns two copies of the variables, which is the table that ProgramTransition::breach refers to.
std::vector<ProgramVariable> doubledVariables(llvm::ArrayRef<ProgramVariable> variables);
/// Returns the variables without their ranges. A bound refers to these, because it is tested before the ranges are.
std::vector<ProgramVariable> withoutRanges(std::vector<ProgramVariable> variables);

/// Rewrites a condition over one or two copies of the variables to one over the inputs and the variables before the
/// step.
Term conditionAfter(Term condition, const SystemStep &step, const ProgramSystem &system);
/// Returns the conjuncts of `condition` that are not conjuncts of `known`.
Term withoutKnownConjuncts(Term condition, Term known, TermContext &terms);

/// Returns true if `initially` holds for these values of all variables.
bool meetsInitially(const ProgramSystem &system, llvm::ArrayRef<DataValue> values);
/// Gives the variables of ProgramSystem::initialRows the values of one row.
void setInitialRow(const ProgramSystem &system, size_t row, llvm::MutableArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_STEPCONDITIONS_H
