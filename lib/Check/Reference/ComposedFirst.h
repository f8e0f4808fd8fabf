//===- ComposedFirst.h - Compositions that are one leaf -------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H
#define TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H

#include "Assembly.h"
#include "Leaves.h"

namespace tenon::reference {

/// There is no result if it has more than MaxComposedStates.
std::optional<Process> madeDeterministic(const Process &product, Definitions &file);

/// The process of a part that is no component and no buffer. `channels` are those of the system, by the names that the
/// part has for them. The file keeps the result, and may get an obstacle.
const Process &processOf(const Assembly::Part &part, const Channels &channels, Definitions &file);

/// The same as a leaf of a composition.
std::unique_ptr<Leaf> processLeaf(const Assembly::Part &part, const Channels &channels, Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_COMPOSEDFIRST_H
