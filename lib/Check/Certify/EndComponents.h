//===- EndComponents.h - Where runs end if some steps are never forced ----===//
//
// For the independent checker: nothing here is shared with the searches.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_CERTIFY_ENDCOMPONENTS_H
#define TENON_LIB_CHECK_CERTIFY_ENDCOMPONENTS_H

#include "ConfigurationGraph.h"

namespace tenon {

using EdgeTest = llvm::function_ref<bool(const ConfigurationGraph::Edge &)>;

/// The largest sets of configurations that allowed edges connect strongly, and in which each other edge, and each that
/// leaves the set, is optional. The graph has `count` configurations in all. The time is at most quadratic.
std::vector<std::vector<uint32_t>> endComponentsOf(ConfigurationGraph &graph, size_t count, EdgeTest isAllowed,
                                                   EdgeTest isOptional);

} // namespace tenon

#endif // TENON_LIB_CHECK_CERTIFY_ENDCOMPONENTS_H
