//===- tenon/Support/StrongComponents.h - The cycles of a graph -----------===//

#ifndef TENON_SUPPORT_STRONGCOMPONENTS_H
#define TENON_SUPPORT_STRONGCOMPONENTS_H

#include "llvm/ADT/STLFunctionalExtras.h"

#include <optional>
#include <vector>

namespace tenon {

/// The strongly connected components of a graph, numbered so that edges lead to the same or a lower number.
struct Components {
  /// The component of each node.
  std::vector<uint32_t> componentOfNode;
  /// For each component, whether it is a single node without a self-loop.
  std::vector<bool> isTrivial;
  uint32_t count() const { return static_cast<uint32_t>(isTrivial.size()); }
};

/// Finds the strongly connected components with an iterative version of Tarjan's algorithm. `edge(node, i)` returns the
/// i-th successor of a node, or nullopt if it has no more.
Components findComponents(uint32_t count, llvm::function_ref<std::optional<uint32_t>(uint32_t node, size_t i)> edge);

} // namespace tenon

#endif // TENON_SUPPORT_STRONGCOMPONENTS_H
