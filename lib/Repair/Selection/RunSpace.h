//===- RunSpace.h - The runs around a counterexample ----------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RUNSPACE_H
#define TENON_LIB_REPAIR_SELECTION_RUNSPACE_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/SystemGraph.h"

#include "llvm/ADT/SmallBitVector.h"

#include <deque>

namespace tenon {

/// The states of the system that a run is one of, built on demand. Unlike a StateSpace it knows who moves, and it turns
/// its paths into runs. State 0 is the initial one, and ErrorState stands for ERROR and for a violation.
class RunSpace {
public:
  virtual ~RunSpace() = default;

  struct Move {
    StateId target = 0;
    LabelId label = LabelTable::Tau; ///< What formulas and progress tests see. Only networks have it.
    llvm::SmallBitVector threads;    ///< It is a move of these,
    llvm::SmallBitVector acting;     ///< and these do more than compute and read. Only networks know that.
    bool isCrash = false;
  };
  struct State {
    std::vector<Move> moves;
    bool mayRest = false;         ///< Standing still here is no deadlock.
    llvm::SmallBitVector resting; ///< These threads need not get on. Only networks know that.
    bool isSampled = false;       ///< Only some of the values that the environment can send have a move.
  };
  /// The result stays valid as long as the graph lives.
  const State &at(StateId state) {
    if (state >= states.size())
      states.resize(state + size_t(1));
    if (!states[state])
      states[state] = expand(state);
    return *states[state];
  }

  /// A path from state 0 has the position of each of its moves among those of the state that it leaves.
  using Path = std::vector<uint32_t>;
  /// The path of the trace and then the cycle of the run that the graph was made for, if it has one. Steps that only
  /// a watcher does may be missing.
  virtual std::optional<Path> pathOf(const Run &run) = 0;
  /// The run has a step for each move.
  virtual Run runAlong(const Path &path) = 0;

  size_t threadCount = 0;
  Work work = 0;

private:
  virtual State expand(StateId state) = 0;

  std::deque<std::optional<State>> states;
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
