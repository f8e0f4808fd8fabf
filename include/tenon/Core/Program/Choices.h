//===- tenon/Core/Program/Choices.h - Steps that choose values ------------===//

#ifndef TENON_CORE_PROGRAM_CHOICES_H
#define TENON_CORE_PROGRAM_CHOICES_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

bool hasChoices(const Program &program);
bool hasChoices(const ProgramSystem &system);

/// How many choices the transitions of these movers have. They are the last inputs of a step or a move.
size_t choiceCountOf(const ProgramSystem &system, llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers);

/// The action with this value for its first choice, which it then lacks. Where the value is not between the bounds of
/// the choice, it waits and cannot fail.
ProgramAction withFirstChoice(ProgramAction action, Term value, TermContext &terms);

/// The same for all its choices.
ProgramAction withChoices(ProgramAction action, llvm::ArrayRef<int64_t> values, TermContext &terms);

/// The condition that `condition` holds for some values of the choices of an action.
Term forSomeChoice(const ProgramAction &action, Term condition, TermContext &terms);

/// The copy of a transition for these values of its choices. `action` is what withFirstChoice() has made of them.
ProgramTransition copyOf(const ProgramTransition &transition, llvm::ArrayRef<int64_t> values, ProgramAction action);

/// The value of a choice, as the source writes it: `3`, `{2, ack}`.
std::string chosenText(const StepChoice &choice, int64_t value, ValueWriter write = textOf);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_CHOICES_H
