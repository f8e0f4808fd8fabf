//===- tenon/Core/Program/Choices.h - Steps that choose values ------------===//

#ifndef TENON_CORE_PROGRAM_CHOICES_H
#define TENON_CORE_PROGRAM_CHOICES_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

bool hasChoices(const Program &program);
bool hasChoices(const ProgramSystem &system);

/// Returns the total number of nondeterministic choices in these transitions, given as (component, transition index).
/// The chosen values are the last inputs of a step or move.
size_t choiceCountOf(const ProgramSystem &system, llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers);

/// Returns the action with its first choice replaced by `value`. Where the value is outside the bounds of the choice,
/// the action is blocked and cannot fail.
ProgramAction withFirstChoice(ProgramAction action, Term value, TermContext &terms);

/// Like withFirstChoice(), for all choices of the action.
ProgramAction withChoices(ProgramAction action, llvm::ArrayRef<llvm::DynamicAPInt> values, TermContext &terms);

/// Returns the condition that `condition` holds for some values of the action's choices.
Term forSomeChoice(const ProgramAction &action, Term condition, TermContext &terms);

/// Returns the instance of a transition in which its nondeterministic choices have `values`. `action` must be the
/// transition's action with these values already substituted.
ProgramTransition copyForChosenValues(const ProgramTransition &transition, llvm::ArrayRef<llvm::DynamicAPInt> values,
                                      ProgramAction action);

/// Formats a value of a nondeterministic choice in source syntax, such as `3` or `{2, ack}`.
std::string textOfChosenValue(const StepChoice &choice, const llvm::DynamicAPInt &value, ValueWriter write = textOf);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_CHOICES_H
