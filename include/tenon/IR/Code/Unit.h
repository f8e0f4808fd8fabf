//===- tenon/IR/Code/Unit.h - The unit of compilation ---------------------===//

#ifndef TENON_IR_CODE_UNIT_H
#define TENON_IR_CODE_UNIT_H

#include "tenon/IR/Code/Stmt.h"
#include "tenon/IR/Types/VariableModel.h"

namespace tenon::ir {

/// A state of a component that is written as an automaton.
struct State {
  struct Transition {
    StmtRef action;
    uint32_t target = 0; ///< The number of a state, or ErrorTarget.
  };
  std::string name; ///< Empty for a state between the actions of a chain `a -> b -> S`.
  llvm::SMRange range = {};
  bool accepting = true;
  bool isEnd = false, isStop = false, isIdle = false;
  std::vector<Transition> transitions = {};
};

/// The last pass that has run on a unit, in pass order. Each stage has invariants, which Verifier.h checks.
enum class Stage {
  Checked,
  Threads,
  Assume,
  Inline,
  Unroll,
  Order,
  Calls,
  Locks,
  Queues,
  Labels,
  Rounds,
  Scratch,
  Restart,
  Containers,
  Layout
};

/// The variables of a component as engines see them: split into *columns*, which are scalars or arrays of scalars.
struct Columns {
  std::vector<VariableModel> own, shared, temporaries;
};

/// The shared variables through which a thread and its parent communicate.
struct ThreadLinks {
  VariableRef runningFlag =
      {}; ///< The flag that the `spawn` sets to start the thread. If `isJoined`, the thread clears it when it ends.
  VariableRef endedCounter = {}; ///< For `joinAll()`, the number of the parent's threads that have ended.
  std::vector<VariableRef> arguments =
      {}; ///< For each parameter, the variable that passes its argument, or null if the argument is constant.
  bool isJoined = false;

  /// Returns the variables that are not null.
  std::vector<VariableRef> allVariables() const;
};

/// A thread that a component may start with `spawn`. Each Thread is started at most once.
struct Thread {
  std::string component;
  llvm::SMRange spawnSite; ///< The source range of the component's name in the `spawn`.
  std::vector<ExprRef>
      constantArguments; ///< For each parameter, its constant argument, or null if that depends on the run.
  ThreadLinks links = {};
};

/// The unit of compilation: a component with values for its parameters, or a condition over the variables of a system.
struct Unit {
  std::string name;
  Stage stage = Stage::Checked;
  std::vector<VariableRef> sharedVariables =
      {}; ///< The shared variables that the unit's code names, even in unreachable parts.
  StmtRef body =
      {}; ///< The component's code. If the component is written as an automaton (`states`), only its declarations.
  std::vector<State> states =
      {}; ///< The states of a component that is written as an automaton. The first is the initial state.
  std::vector<StmtRef> operations = {}; ///< The atomic steps of operations, which can run between any two other steps.
  StmtRef restartStep = {}; ///< The step that restarts the component, which can also run between any two steps.
  /// For a spawned thread, `startStep` waits for the `spawn`. If other threads join the thread, `finishStep` signals
  /// its end.
  StmtRef startStep = {}, finishStep = {};
  std::vector<Thread> threads = {}; ///< The threads that the unit may start, set by the `threads` pass. A thread handle
                                    ///< is a 1-based index into this vector.
  ExprRef condition = {};
  Columns columns = {}; ///< The unit's variables as scalars and flat arrays, set by the `layout` pass.
};

/// Splits a variable into columns (scalars and flat arrays), named `name`, `name.field` and so on.
std::vector<VariableModel> columnsOf(const Variable &variable, const std::string &name);

/// Returns the unshared state variables of a unit, in the order in which its code first names them.
std::vector<VariableRef> stateVariablesOf(const Unit &unit);

} // namespace tenon::ir

#endif // TENON_IR_CODE_UNIT_H
