//===- Repetitions.h - How often one run does a statement -----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REPETITIONS_H
#define TENON_LIB_REPAIR_SELECTION_REPETITIONS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/DenseMap.h"

#include <climits>
#include <vector>

namespace tenon {

struct Repetitions {
  static constexpr unsigned Endless = UINT_MAX;
  unsigned least = 0; ///< No run that goes as far as it can has fewer.
  unsigned most = 0;
};

/// The runs of a system, as a graph that begins at node 0.
struct StepGraph {
  struct Arc {
    uint32_t target = 0, step = 0;
  };
  std::vector<Arc> arcs;
  std::vector<size_t> starts; ///< The arcs of each node begin here, and end where those of the next begin.

  llvm::ArrayRef<Arc> from(uint32_t node) const {
    return llvm::ArrayRef(arcs).slice(starts[node],
                                      (node + 1 < starts.size() ? starts[node + 1] : arcs.size()) - starts[node]);
  }
};

/// Counts how often the runs do each of `count` statements, given those that each step does. The time and the memory
/// are O(size of the graph × count).
std::vector<Repetitions> countRepetitions(const StepGraph &graph,
                                          const llvm::DenseMap<uint32_t, llvm::SmallVector<size_t, 1>> &statementsOf,
                                          size_t count);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPETITIONS_H
