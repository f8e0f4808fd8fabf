//===- tenon/Lower/UnboundedData.h - Integers without a range -------------===//

#ifndef TENON_LOWER_UNBOUNDEDDATA_H
#define TENON_LOWER_UNBOUNDEDDATA_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Explains why the states of the whole system cannot be listed, in a phrase that names a variable. The result is empty
/// if they can. Unlike whyInfinite(), it admits integers of any type that take few values in this system. That takes a
/// short search, whose result the lowering keeps. Such a system has a graph, and a network of one component.
std::string whyUnbounded(const SystemModel &system, Lowering &lowering);

/// Says that the variable has too many values, and what it would take.
std::string needsRange(const ProgramVariable &variable);

} // namespace tenon

#endif // TENON_LOWER_UNBOUNDEDDATA_H
