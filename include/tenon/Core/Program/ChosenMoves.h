//===- tenon/Core/Program/ChosenMoves.h - Runs before and after expanding choices -===//
//
// A system has several forms: one with choices, and others in which a transition is expanded into a copy for each value
// of its choices (Expansion.h). All have the same states. A move names a transition and values in the first form, and a
// copy in the others.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_CHOSENMOVES_H
#define TENON_CORE_PROGRAM_CHOSENMOVES_H

#include "tenon/Core/Program/TraceFormula.h"

namespace tenon {

/// Translates a move from the form `from` to the form `to`. Returns nullopt if `to` lacks a copy that the move takes.
/// Takes a pass over the transitions of each mover whose choices are expanded. The monitor's part is unchanged.
std::optional<ConcreteMove> translateMove(const ProgramSystem &to, const ProgramSystem &from, const ConcreteMove &move);

/// Like translateMove(), for a replayed run. The replay of the result reports a problem if `to` cannot follow the run.
ProgramRun translateRun(const ProgramSystem &to, const ProgramSystem &from, ProgramRun run);

/// Returns a partial expansion of `system`, which suffices to explain a run but not to search for others. It has the
/// copies that these moves of the form `from` take, and for each transition with choices a placeholder that is ready
/// whenever any copy is.
ProgramSystem withCopiesFor(ProgramSystem system, const ProgramSystem &from, llvm::ArrayRef<ConcreteMove> moves);
/// Returns true if a transition is such a placeholder of withCopiesFor(). No run may take it.
bool isPlaceholder(const ProgramTransition &transition);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_CHOSENMOVES_H
