//===- PartAbstraction.h - Abstracts a thread by its contract -------------===//
//
// When a part of a system is replaced by its contract, the enclosing premise omits the part's local variables, except
// those in Subject::trackedVariables. If clauses read omitted variables, these may have any values that the part's own
// premise has reached together with the current shared values.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PARTABSTRACTION_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PARTABSTRACTION_H

#include "Premise.h"

namespace tenon::rely {

/// Returns the abstract steps of an instance with a contract: those that its guarantees allow, and that change only
/// what its code can store to. The ghost variables of MutexHolder::SteppingCopy say which mutexes the instance holds.
CopySteps copyStepsOf(const Premise &outer, uint32_t copy);

/// Returns the values of shared variables and arguments with which one of the assumptions may be false at a part's
/// start.
Bdd startStatesViolating(const Premise &part, llvm::ArrayRef<Condition> assumptions);

/// Returns the values that the shared and the tracked variables may have once a thread has ended.
Bdd finalStatesOf(const Premise &outer, uint32_t copy);

/// Returns the values that these omitted (VariableRole::Absent) variables of an instance may have. The ghost variables
/// of MutexHolder::AssumingCopy say which mutexes the instance holds.
Bdd possibleValuesOfLocals(const Premise &around, uint32_t copy, llvm::ArrayRef<VariableId> variables, bool isRunning);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PARTABSTRACTION_H
