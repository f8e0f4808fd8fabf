//===- ThreadLinks.h - The start and the end of threads -------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H

#include "PremisePrograms.h"

namespace tenon::rely {

/// Returns the variable that the `spawn` of a thread sets.
VariableId startFlagOf(const Program &thread);

/// Fills `cast.threadChanges`, and removes all waits for the end of a spawned copy. The copies must still have their
/// programs.
void linkSpawnedCopies(PremisePrograms &lowered, Context &context);

/// Makes an isolated spawned thread start with its arguments in its parameters, and not signal its end.
void startAsSpawned(PremisePrograms &lowered);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H
