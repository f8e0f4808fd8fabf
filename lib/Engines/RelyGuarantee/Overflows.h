//===- Overflows.h - Values that do not fit their BDD encoding ------------===//
//
// A premise omits each step that takes an `int` beyond its encoded range. That loses nothing if the enclosing premise
// never reaches the shared values from which such a step starts.
//
// A premise also omits each step that makes a list exceed its encoded length. If its programs or its environment can
// take such a step, the proof restarts with longer lists. The steps that a part's contract allows need no such test,
// because the part's own premise has shown that it keeps the lists short.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_OVERFLOWS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_OVERFLOWS_H

#include "Premise.h"

namespace tenon::rely {

/// For a premise that holds, returns the name of a value that may overflow its encoding there or in the premise of a
/// part. Returns an empty string if there is none.
std::string nameOfOverflowingValue(const Premise &premise);

/// Returns true if a premise has reached a state in which a shared `int` is in the outer half of its encoded range.
bool nearsIntLimit(const Premise &premise);

/// Returns true if one step of the environment may take a shared `int` from the inner half of its encoded range to
/// beyond that range. Asks the solver whether the assumptions allow this, and returns true if there is no answer.
bool mayJumpOutOfIntRange(const Premise &premise);

/// Returns true if the environment may take a shared `int` beyond its encoded range in any way, or sends any `int`.
bool mayEnvironmentOverflowInt(const Premise &premise);

/// Over-approximates the states from which one of `steps` can satisfy the `assumptions` and make a list among the
/// variables `open` exceed its encoded length. `steps` must not constrain the new values of these variables.
Bdd statesBeforeListOverflow(const Premise &premise, const Bdd &steps, llvm::ArrayRef<VariableId> open,
                             llvm::ArrayRef<Condition> assumptions);

/// Returns true if Premise::findAllStarts() may have missed a start state, because it let threads write only lists
/// within the encoded length to `stored`. That is ruled out if the host's own steps never use a longer list, and the
/// checked contract assumes that there is none.
bool startsDependOnLongerLists(const Premise &host, llvm::ArrayRef<const BddScalar *> stored);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_OVERFLOWS_H
