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

/// Returns true if the monitor checks an invariant with `old`, that is, has a ProgramTransition::stepViolation.
bool hasStepInvariant(const ProgramSystem &system);
/// Returns true if the system has a `bound`, and its monitor also tests the results of the steps that the bound prunes
/// (ProgramTransition::testsCutSteps).
bool watchesCutSteps(const ProgramSystem &system);
/// Returns the condition under which the monitor takes this transition on the result of a step that the `bound` prunes,
/// or null if it never does. The condition refers to the variables after the step, and with `old` also to those before.
/// It is meaningless if one of them has left its range.
Term testAfterCut(const ProgramTransition &transition, TermContext &terms);
/// Returns the variables that dead-variable reduction must never reset: those that the bound, `initially` or a
/// ProgramTransition::stepViolation reads, and ProgramSystem::observed. There may be duplicates.
std::vector<VariableId> observedVariables(const ProgramSystem &system);
/// Returns the variables twice, for the states after and before a step. ProgramTransition::stepViolation refers to this
/// table.
std::vector<ProgramVariable> doubledVariables(llvm::ArrayRef<ProgramVariable> variables);
/// Returns the variables without their ranges. A `bound` is evaluated over these, because it is tested before the range
/// checks.
std::vector<ProgramVariable> withoutRanges(std::vector<ProgramVariable> variables);

/// Substitutes the step's updates into a condition on the state after the step, which may also refer to the state
/// before it (see doubledVariables()). The result refers only to the inputs and the variables before the step.
Term conditionAfter(Term condition, const SystemStep &step, const ProgramSystem &system);
/// Returns the conjuncts of `condition` that are not conjuncts of `known`.
Term withoutKnownConjuncts(Term condition, Term known, TermContext &terms);

/// Returns true if `initially` holds for these values of all variables.
bool meetsInitially(const ProgramSystem &system, llvm::ArrayRef<DataValue> values);
/// Gives the variables of ProgramSystem::initialRows the values of one row.
void setInitialRow(const ProgramSystem &system, size_t row, llvm::MutableArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_STEPCONDITIONS_H
