//===- RunSpace.h - The runs around a counterexample ----------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RUNSPACE_H
#define TENON_LIB_REPAIR_SELECTION_RUNSPACE_H

#include "tenon/Check/Runs/LazyGraph.h"
#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/SystemGraph.h"

#include "llvm/ADT/SmallBitVector.h"

namespace tenon {

struct ThreadMove {
  StateId target = 0;
  LabelId label = LabelTable::Tau; ///< What formulas and progress tests see. Only networks have it.
  llvm::SmallBitVector threads;    ///< It is a move of these,
  llvm::SmallBitVector acting;     ///< and these do more than compute and read. Only networks know that.
  bool isCrash = false;
};

/// The states of the system that a run is one of. Unlike a StateSpace it has the threads that fairness is about, and it
/// turns its paths into runs. Its work is counted in the unit of a Budget.
class RunSpace : public LazyGraph<ThreadMove> {
public:
  /// The threads that need not get on in a state. Only networks know them.
  virtual llvm::SmallBitVector resting(StateId) const { return {}; }

  /// A path from state 0 has the position of each of its moves among those of the state that it leaves.
  using Path = std::vector<uint32_t>;
  /// The path of the trace and then the cycle of the run that the graph was made for, if it has one. Steps that only
  /// a watcher does may be missing.
  virtual std::optional<Path> pathOf(const Run &run) = 0;
  /// The run has a step for each move.
  virtual Run runAlong(const Path &path) = 0;

  size_t threadCount = 0;
};

/// The graph of a network of processes or components. A first component with the name `property` only watches.
std::unique_ptr<RunSpace> runSpaceOf(std::shared_ptr<const Network> network, llvm::StringRef property,
                                     const Model &model);

/// The graph of a whole system with finite data.
std::unique_ptr<RunSpace> runSpaceOf(const SystemGraph &graph);

/// The graph of programs that `source` was lowered to, from the initial values of `run`. Where the environment can send
/// many values, it sends those of the run, and the `numbers` and their neighbors.
std::unique_ptr<RunSpace> runSpaceOf(ProgramSystem programs, const SystemModel &source, const Run &run,
                                     llvm::ArrayRef<Rational> numbers);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_RUNSPACE_H
