//===- tenon/Core/Program/ChosenMoves.h - Runs with choices, and with copies -===//
//
// A system has several forms: one with choices, and those in which they are written out (Expansion.h). All have the
// same states. A move names a transition and values in the first form, and a copy in the others.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_CHOSENMOVES_H
#define TENON_CORE_PROGRAM_CHOSENMOVES_H

#include "tenon/Core/Program/TraceFormula.h"

namespace tenon {

/// A move of the form `from`, as one of the form `to`. There is none if that lacks a copy which the move takes. It
/// takes a pass over the transitions of each mover whose choices are written out. The monitor's part stays as it is.
std::optional<ConcreteMove> sameMoveIn(const ProgramSystem &to, const ProgramSystem &from, const ConcreteMove &move);

/// The same for a run that has replayed. Its replay has a problem if `to` cannot follow it.
ProgramRun sameRunIn(const ProgramSystem &to, const ProgramSystem &from, ProgramRun run);

/// An excerpt of the copies of `system`, which is enough to tell a run, but not to search for others. It has those that
/// these moves of the form `from` take, and for each transition with choices one that is ready when any copy is.
ProgramSystem withCopiesFor(ProgramSystem system, const ProgramSystem &from, llvm::ArrayRef<ConcreteMove> moves);
/// Whether a transition of such an excerpt only says when the copies are ready. No run may take it.
bool isStandIn(const ProgramTransition &transition);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_CHOSENMOVES_H
