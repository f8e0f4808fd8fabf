//===- tenon/Lower/SharedLists.h - Systems that are not worth dividing ----===//

#ifndef TENON_LOWER_SHAREDLISTS_H
#define TENON_LOWER_SHAREDLISTS_H

#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Whether a shared variable of the system holds a list or a `set<T, N>`. As a part by itself, that takes every content
/// up to its capacity, and mostly has far more states than the whole. So only a method that needs the parts tries them.
bool sharesLists(const SystemModel &system);

} // namespace tenon

#endif // TENON_LOWER_SHAREDLISTS_H
