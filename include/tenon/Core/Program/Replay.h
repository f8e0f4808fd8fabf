//===- tenon/Core/Program/Replay.h - Concrete runs of compositions --------===//
//
// An interpreter of communicating programs over concrete values (Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume,
// guarantee or repair", 2022, Definitions 5, 6 and 9). It knows nothing of solvers and shares no code with stepsFrom:
// what engines find is checked against it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_REPLAY_H
#define TENON_CORE_PROGRAM_REPLAY_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/InternedVector.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// A place with a value for each variable of the system.
struct ConcreteState {
  Place place;
  std::vector<DataValue> values;
  friend bool operator==(const ConcreteState &, const ConcreteState &) = default;
};

/// One step of a concrete run.
struct ConcreteMove {
  /// (component, position in its transitions), as in SystemStep: a writer before its reader, the monitor last. A
  /// monitor that falls into ERROR because it does not list a label is no mover; neither is one beside a component
  /// that goes to ERROR because a range is left or the action is undefined.
  llvm::SmallVector<std::pair<uint32_t, uint32_t>, 2> movers;
  std::vector<DataValue> inputs; ///< What the environment sends, and then the choices of each mover.

  friend bool operator==(const ConcreteMove &, const ConcreteMove &) = default;
};

llvm::hash_code hash_value(const ConcreteMove &move);

struct ReplayedRun {
  ConcreteState initial;
  ConcreteState beforeLast, last; ///< The states around the last step. Without steps, both are the initial one.
  size_t length = 0;              ///< The number of steps that were possible.
  bool isViolation = false;       ///< Whether the last state is a violation.
  /// If the run is impossible, this says why: `step 3: the constraint does not hold`. The last states are then not set.
  std::optional<std::string> problem;
};

/// Runs `moves` from these initial values of all variables.
/// Time O(moves × (size of a state + size of the actions)), space O(size of a state).
ReplayedRun replayRun(const ProgramSystem &system, std::vector<DataValue> initialValues,
                      const InternedVector<ConcreteMove> &moves);

/// The state that a move leads to. Fails with a sentence that says why the move is impossible.
llvm::Expected<ConcreteState> replayMove(const ProgramSystem &system, const ConcreteState &state,
                                         const ConcreteMove &move);

/// Whether the values have the sorts and ranges of the variables, and those of the initializers where there are some.
bool isInitialValuation(const ProgramSystem &system, llvm::ArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_REPLAY_H
