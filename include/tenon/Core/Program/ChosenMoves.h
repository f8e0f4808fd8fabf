//===- tenon/Core/Program/ChosenMoves.h - Runs and expanded choices -------===//
//
// A system may keep its nondeterministic choices, or have such a transition expanded into a copy for each chosen value
// (Expansion.h). Both forms have the same states. In the first, a move names a transition and the chosen values. In an
// expanded form, it names a copy. These functions translate between the two.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_CHOSENMOVES_H
#define TENON_CORE_PROGRAM_CHOSENMOVES_H

#include "tenon/Core/Program/TraceFormula.h"

namespace tenon {

/// Translates a move between two forms of one system that differ in which choices are expanded. Returns nullopt if `to`
/// lacks a transition copy that the move needs. Scans the transitions of each moving component whose choices are
/// expanded. The monitor's part of the move is unchanged.
std::optional<ConcreteMove> translateMove(const ProgramSystem &to, const ProgramSystem &from, const ConcreteMove &move);

/// Like translateMove(), for a replayed run. The replay of the result reports a problem if `to` cannot follow the run.
ProgramRun translateRun(const ProgramSystem &to, const ProgramSystem &from, ProgramRun run);

/// Expands the choices of `system` only for the values that `moves` (of the system `from`) choose. Each transition with
/// choices also gets a placeholder for its omitted copies, which is enabled whenever any copy is enabled or would fail.
/// The result suffices to explain this run, but not to search for others.
ProgramSystem withCopiesFor(ProgramSystem system, const ProgramSystem &from, llvm::ArrayRef<ConcreteMove> moves);
/// Returns true if withCopiesFor() has added this transition as a placeholder for omitted copies. No run may take it.
bool isPlaceholder(const ProgramTransition &transition);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_CHOSENMOVES_H
