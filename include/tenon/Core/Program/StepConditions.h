//===- tenon/Core/Program/StepConditions.h - Conditions on whole steps ----===//
//
// A bound and an invariant with `old` are about what all movers of a step do together. So they are no part of any
// action, and stepsFrom() adds them to the guards of the steps. Neither needs a variable or a location.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_STEPCONDITIONS_H
#define TENON_CORE_PROGRAM_STEPCONDITIONS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Whether the monitor has a ProgramTransition::breach.
bool watchesSteps(const ProgramSystem &system);
/// Whether the system has a bound, and its monitor a ProgramTransition::testsCutSteps.
bool watchesCutSteps(const ProgramSystem &system);
/// The condition on one or two rows of variables under which the monitor takes a transition along with a step that the
/// bound cuts. It is null if it never does. It means nothing if one of its variables has left its range.
Term testAfterCut(const ProgramTransition &transition, TermContext &terms);
/// The variables that no state may forget, because the bound, `initially` or a breach reads them, or because they are
/// ProgramSystem::observed. One may occur several times.
std::vector<VariableId> observedVariables(const ProgramSystem &system);
/// The table that a breach speaks of.
std::vector<ProgramVariable> twoRowsOf(llvm::ArrayRef<ProgramVariable> variables);
/// The table that a bound speaks of, because it is tested before the ranges are.
std::vector<ProgramVariable> withoutRanges(std::vector<ProgramVariable> variables);

/// A condition over one or two rows of variables, as one over the variables and inputs before the step.
Term conditionAfter(Term condition, const SystemStep &step, const ProgramSystem &system);
/// The conjuncts of `condition` that `known` does not have.
Term unlessKnown(Term condition, Term known, TermContext &terms);

/// Whether `initially` holds for these values of all variables.
bool meetsInitially(const ProgramSystem &system, llvm::ArrayRef<DataValue> values);
/// Gives the variables of ProgramSystem::initialRows the values of one row.
void setInitialRow(const ProgramSystem &system, size_t row, llvm::MutableArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_STEPCONDITIONS_H
