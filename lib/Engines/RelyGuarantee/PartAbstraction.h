//===- PartAbstraction.h - A part's abstraction in the enclosing premise --===//
//
// The premise that encloses a part lacks the part's own variables, unless it tracks them. If clauses read such
// variables, these may have any values that the part's own premise has reached together with the shared values.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PARTABSTRACTION_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PARTABSTRACTION_H

#include "Premise.h"

namespace tenon::rely {

/// Returns the steps of a copy: those that its guarantees allow, and that change only what its code can store to. The
/// cells of Holder::Mover say which mutexes it holds.
CopySteps copyStepsOf(const Premise &outer, uint32_t copy);

/// Returns the values of shared variables and arguments with which one of the assumptions may be false at a part's
/// start.
Bdd startsViolating(const Premise &part, llvm::ArrayRef<Condition> assumptions);

/// Returns the values that the shared and the tracked variables may have once a thread has ended.
Bdd finalStatesOf(const Premise &outer, uint32_t copy);

/// Returns the values that these Absent variables of a copy may have. The cells of Holder::Relier say which mutexes it
/// holds.
Bdd valuesOfCopy(const Premise &around, uint32_t copy, llvm::ArrayRef<VariableId> variables, bool isRunning);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PARTABSTRACTION_H
