//===- tenon/Core/Program/DecisionNumbers.h - Choices within a loop -------===//
//
// A loop within a step takes all its decisions (`select` and `choose`) from one StepChoice, its *decision number*. A
// decision with b outcomes takes the remainder by b, and leaves the quotient to the later decisions. Each path through
// the loop has one least number, and the step's guard rejects all others.
//
// Most numbers are rejected if the paths differ in their decisions, so a search backtracks instead of trying them all.
// The *successor* of a number is that of the next path in depth-first order: the last decision that has another outcome
// takes it, and all later decisions take their first. The first path has the number 0, and the last has the successor
// 0. This is the enumeration of stateless model checking (Godefroid, "Model checking for programming languages using
// VeriSoft", 1997).
//
// The successor is a term in a *mark*, which is a condition that is always true. So it is rewritten along with the
// guard that it belongs to, and an engine that knows nothing about it is still correct.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_DECISIONNUMBERS_H
#define TENON_CORE_PROGRAM_DECISIONNUMBERS_H

#include "tenon/Core/Program/Term.h"

namespace tenon {

struct ProgramSystem;

/// Returns the index of a decision number. Different loops of one step must have different values of `serial`.
Term makeDecisionNumber(uint32_t serial, std::optional<llvm::DynamicAPInt> most, TermContext &terms);
bool isDecisionNumber(Term index);
/// Returns true if a step of the system chooses a decision number. Expanding such a choice is costly, since each copy
/// has the whole loop, and most copies are never enabled.
bool hasDecisionNumbers(const ProgramSystem &system);

/// Returns the mark that records the successor of `number`. Evaluating it does not evaluate the successor, and it
/// becomes the constant `true` if a constant is substituted for the number.
Term markSuccessor(Term number, Term successor, TermContext &terms);

/// If `binder` is the part of a mark that holds the successor, returns the number, which is the binder's value.
/// Otherwise returns null.
Term numberOfSuccessorMark(Term binder);

/// Returns the successor that a mark in `condition` records for `number`, or null unless there is exactly one. Takes
/// time linear in the subterms with binders.
Term findSuccessor(Term condition, Term number);

/// Returns the successor of the index of an Exists over a decision number, or null for any other binder.
Term findSuccessorOfIndex(Term binder);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_DECISIONNUMBERS_H
