//===- EndComponents.h - Maximal end components ---------------------------===//
//
// This is part of the independent checker, and shares no code with the searches.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_CERTIFY_ENDCOMPONENTS_H
#define TENON_LIB_CHECK_CERTIFY_ENDCOMPONENTS_H

#include "ConfigurationGraph.h"

namespace tenon {

using EdgePredicate = llvm::function_ref<bool(const ConfigurationGraph::Edge &)>;

/// Returns the maximal end components: the largest sets of configurations that are strongly connected by `isAllowed`
/// edges, such that every edge that leaves the set or is not allowed satisfies `isOptional`. The graph has `count`
/// configurations. The time is at most quadratic.
std::vector<std::vector<uint32_t>> endComponentsOf(ConfigurationGraph &graph, size_t count, EdgePredicate isAllowed,
                                                   EdgePredicate isOptional);

} // namespace tenon

#endif // TENON_LIB_CHECK_CERTIFY_ENDCOMPONENTS_H
