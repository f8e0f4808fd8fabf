//===- ThreadLinks.h - The start and the end of threads -------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H

#include "Cast.h"

namespace tenon::rely {

/// The variable that the `spawn` of a thread sets.
VariableId startFlagOf(const Program &thread);

/// Fills Cast::threadChanges, and lets no step wait for the end of a spawned copy. The copies must still have their
/// programs.
void linkSpawnedCopies(Cast &cast, Context &context);

/// Lets a spawned thread by itself begin with its arguments in its parameters, and tell nobody of its end.
void beginAfterStart(Cast &cast);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_THREADLINKS_H
