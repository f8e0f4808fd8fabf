//===- ComposedFirst.h - Nested compositions that become one LTS ----------===//

#ifndef TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H
#define TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H

#include "Assembly.h"
#include "Leaves.h"

namespace tenon::reference {

/// Determinizes a process. Returns nullopt if the result has more than MaxComposedStates states.
std::optional<Process> determinized(const Process &product, Definitions &file);

/// Returns the LTS of a part that is neither a component nor a buffer. `channels` are the system's channels, under the
/// names that the part uses. `file` owns the result, and Definitions::giveUp() is called on failure.
const Process &processOf(const Assembly::Part &part, const Channels &channels, Definitions &file);

/// Returns the result of processOf() as a leaf of a composition.
std::unique_ptr<Leaf> processLeaf(const Assembly::Part &part, const Channels &channels, Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H
