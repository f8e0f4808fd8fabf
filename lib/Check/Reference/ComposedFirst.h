//===- ComposedFirst.h - Compositions that are one leaf -------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H
#define TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H

#include "Assembly.h"
#include "Leaves.h"

namespace tenon::reference {

/// Determinizes a process. Returns nullopt if the result has more than MaxComposedStates states.
std::optional<Process> determinized(const Process &product, Definitions &file);

/// Returns the process of a part that is neither a component nor a buffer. `channels` are the system's channels, under
/// the part's names for them. `file` caches the result, and may record an obstacle.
const Process &processOf(const Assembly::Part &part, const Channels &channels, Definitions &file);

/// Returns the result of processOf() as a leaf of a composition.
std::unique_ptr<Leaf> processLeaf(const Assembly::Part &part, const Channels &channels, Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H
