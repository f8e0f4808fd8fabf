//===- Overflows.h - Numbers that a proof cannot follow -------------------===//
//
// A premise leaves out each step that takes an `int` beyond the digits of its cells. That loses nothing if the premise
// around it never reaches the shared values from which such a step begins.
//
// It also leaves out each step that takes a list beyond the room of its cells. But where its programs or its
// environment can take one, the proof begins again with more room. The steps of a copy need no such test, because its
// own premise has shown that it keeps the lists short.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_OVERFLOWS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_OVERFLOWS_H

#include "Premise.h"

namespace tenon::rely {

/// The name of a value that may outgrow its cells in a premise that holds, or in one of its parts. It may be empty.
std::string overflowIn(const Premise &premise);

/// Whether a premise has reached a state in which a shared `int` is in the outer half of its cells.
bool reachesEndOfInts(const Premise &premise);

/// Whether one step of the environment may take a shared `int` from the inner half of its cells to a value beyond them.
/// It asks the solver whether the assumptions allow that, and says yes if there is no answer.
bool mayJumpBeyondCells(const Premise &premise);

/// Whether the environment may take a shared `int` beyond its cells in any way, or sends any `int`.
bool isEnvironmentCut(const Premise &premise);

/// At least the states from which one of these steps can keep the `assumptions`, and make an `open` list too long for
/// its cells. The steps must allow any values of the open cells afterwards.
Bdd statesWithLongerLists(const Premise &premise, const Bdd &steps, llvm::ArrayRef<VariableId> open,
                          llvm::ArrayRef<Condition> assumptions);

/// Whether Premise::findAllStarts() may have missed a start because its copies have only stored short lists to these
/// cells. It has not if the host's own steps never meet a longer one, and the contract in focus assumes that there is
/// none.
bool startsDependOnLongerLists(const Premise &host, llvm::ArrayRef<const Cell *> stored);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_OVERFLOWS_H
