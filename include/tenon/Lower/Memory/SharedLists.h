//===- tenon/Lower/Memory/SharedLists.h - Systems that are not worth decomposing -===//

#ifndef TENON_LOWER_MEMORY_SHAREDLISTS_H
#define TENON_LOWER_MEMORY_SHAREDLISTS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns true if a system has a list or a `set<T, N>` in a shared variable or a message, and should not be
/// decomposed. In isolation, the variable or its reader takes every possible content up to the capacity, which usually
/// gives far more states than the whole system has. The first call explores the whole system, and returns false if it
/// has over `maxStates` states.
bool isBetterSearchedWhole(llvm::StringRef system, Lowering &lowering, uint64_t maxStates = MaxStatesOfSmallSystem);

} // namespace tenon

#endif // TENON_LOWER_MEMORY_SHAREDLISTS_H
