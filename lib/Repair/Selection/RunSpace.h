//===- RunSpace.h - The runs around a counterexample ----------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RUNSPACE_H
#define TENON_LIB_REPAIR_SELECTION_RUNSPACE_H

#include "tenon/Check/Runs/LazyGraph.h"
#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Finite/SystemGraph.h"

#include "llvm/ADT/SmallBitVector.h"

namespace tenon {

struct ThreadMove {
  StateId target = 0;
  LabelId label = LabelTable::Tau;    ///< The label that formulas and progress tests see. Set only for networks.
  llvm::SmallBitVector threads;       ///< The threads that take part in the move.
  llvm::SmallBitVector actingThreads; ///< The threads that do more than compute and read. Set only for networks.
  bool isCrash = false;
};

/// The state graph in which a counterexample is diagnosed. Unlike a StateSpace, it records each move's threads for
/// fairness, and converts between paths and Run objects. Its work is counted in the units of a Budget.
class RunSpace : public LazyGraph<ThreadMove> {
public:
  /// Returns the threads that need not make progress in a state. Known only for networks.
  virtual llvm::SmallBitVector restingThreadsIn(StateId) const { return {}; }

  /// A path from state 0, as the index of each move among those of its source state.
  using Path = std::vector<uint32_t>;
  /// Returns the path that follows the trace and then the cycle of `run`, if there is one. This graph must have been
  /// made for that run. Steps that only a monitor takes may be missing.
  virtual std::optional<Path> pathOf(const Run &run) = 0;
  /// Converts a path to a run, with one step for each move.
  virtual Run runAlong(const Path &path) = 0;

  size_t threadCount = 0;
};

/// Returns the graph of a network. A first component that is named `property` acts only as a monitor.
std::unique_ptr<RunSpace> runSpaceOf(std::shared_ptr<const Network> network, llvm::StringRef property,
                                     const Model &model);

/// Returns the graph of a whole system with finite data.
std::unique_ptr<RunSpace> runSpaceOf(const SystemGraph &graph);

/// Returns the graph of the programs that `source` was lowered to, starting from the initial values of `run`. An input
/// with many possible values is sampled: it takes the values in `run`, and those equal or next to one of the `numbers`.
std::unique_ptr<RunSpace> runSpaceOf(ProgramSystem programs, const SystemModel &source, const Run &run,
                                     llvm::ArrayRef<Rational> numbers);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_RUNSPACE_H
