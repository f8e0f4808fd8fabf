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

/// What one step of a replayed run did.
struct ReplayedStep {
  Place place;
  std::vector<std::pair<VariableId, DataValue>> changes; ///< Most steps leave the long lists as they are.

  static ReplayedStep between(const ConcreteState &before, const ConcreteState &after);
  /// Turns the state before the step into the one behind it.
  void applyTo(ConcreteState &state) const;
};

struct ReplayedRun {
  ConcreteState initial;
  std::vector<ReplayedStep> steps;
  bool isViolation = false; ///< Whether the last state is a violation.
  /// If the run is impossible, this says why: `step 3: the constraint does not hold`. `steps` ends before that step.
  std::optional<std::string> problem;

  /// The state behind so many steps. The time is linear in their changes.
  ConcreteState stateAfter(size_t count) const;
  ConcreteState lastState() const { return stateAfter(steps.size()); }
};

/// Runs `moves` from these initial values of all variables.
/// Time O(moves × (size of a state + size of the actions)), space O(moves × (components + changed variables)).
ReplayedRun replayRun(const ProgramSystem &system, std::vector<DataValue> initialValues,
                      llvm::ArrayRef<ConcreteMove> moves);

/// The state that a move leads to. Fails with a sentence that says why the move is impossible.
llvm::Expected<ConcreteState> replayMove(const ProgramSystem &system, const ConcreteState &state,
                                         const ConcreteMove &move);

/// Whether the values have the sorts and ranges of the variables, and those of the initializers where there are some.
bool isInitialValuation(const ProgramSystem &system, llvm::ArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_REPLAY_H
