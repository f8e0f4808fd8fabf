//===- tenon/Lower/Ranges/UnboundedData.h - Integers without a range ------===//

#ifndef TENON_LOWER_RANGES_UNBOUNDEDDATA_H
#define TENON_LOWER_RANGES_UNBOUNDEDDATA_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns a phrase that names a variable and explains why the system's states cannot be enumerated, or an empty string
/// if they can. Unlike whyInfinite(), this accepts integers of any type that take few values in this system, which it
/// finds by a short, cached search. Such a system can be lowered to a graph, and to a network of one component.
std::string whyUnbounded(const SystemModel &system, Lowering &lowering);

/// Returns a message saying that the variable has too many values, and how to fix that.
std::string missingRangeMessage(const ProgramVariable &variable);

} // namespace tenon

#endif // TENON_LOWER_RANGES_UNBOUNDEDDATA_H
