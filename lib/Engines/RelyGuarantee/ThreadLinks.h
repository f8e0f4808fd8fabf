//===- ThreadLinks.h - Spawning and joining threads in a premise ----------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H

#include "PremisePrograms.h"

namespace tenon::rely {

/// Returns the variable that the `spawn` of a thread sets.
VariableId startFlagOf(const Program &thread);

/// Fills `lowered.threadChanges`, and removes all waits for the end of a spawned thread that has a contract. The
/// programs of such threads must not have been replaced by their abstractions yet.
void recordSpawnsAndJoins(PremisePrograms &lowered, Context &context);

/// Adapts a spawned thread for checking in isolation: it starts at once, with its arguments in its parameters, and does
/// not signal its end.
void isolateSpawnedThread(PremisePrograms &lowered);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H
