//===- GuardRemoval.h - Removing error traces with guards -----------------===//
//
// Assume-guarantee repair (AssumeGuaranteeRepair.h) inserts a constraint as a separate step, and rewrites the component
// as an automaton. With shared variables, another thread could falsify the constraint before the next step, and an
// automaton cannot express operations or threads. So here the constraint becomes a guard of the next step, in the
// existing text.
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
