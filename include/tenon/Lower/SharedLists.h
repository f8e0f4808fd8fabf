//===- tenon/Lower/SharedLists.h - Systems that are not worth dividing ----===//

#ifndef TENON_LOWER_SHAREDLISTS_H
#define TENON_LOWER_SHAREDLISTS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Whether a system has a list or a `set<T, N>` in a shared variable or a message, and is better searched without
/// translating its parts. By itself, such a variable or a reader takes every content up to the capacity, and mostly has
/// far more states than the system. The first call builds a graph of up to `maxStates`, because a larger system may
/// still need its parts.
bool staysWhole(llvm::StringRef system, Lowering &lowering, uint64_t maxStates);

} // namespace tenon

#endif // TENON_LOWER_SHAREDLISTS_H
