//===- GuardRemoval.h - Removing error traces with guards -----------------===//
//
// The paper's method (AssumeGuaranteeRepair.h) puts a constraint between two steps, and rewrites the component as an
// automaton. With shared variables, the condition could be false again by the next step, and an automaton cannot
// express operations or threads. So here the constraint becomes a guard of the step, in the existing text.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_GUARDREMOVAL_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_GUARDREMOVAL_H

#include "RepairTarget.h"

namespace tenon {

/// Runs one iteration of removeTraces() for a target that needsGuards(). The outcome is Verified if there is no error
/// trace. Returns true if it has changed the text, which then needs another iteration.
bool removeByGuards(LoadedModel &loaded, RepairTarget target, llvm::StringRef file, const RemovalQuestion &question,
                    const RemovalOptions &options, const Budget &budget, RemovalResult &removal, RepairedText &written);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_GUARDREMOVAL_H
