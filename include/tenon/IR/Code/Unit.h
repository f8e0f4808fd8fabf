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
  VariableRef runs = {};  ///< The flag that the `spawn` sets. If `isJoined`, the thread clears the flag when it ends.
  VariableRef ended = {}; ///< For `joinAll()`, the number of the parent's threads that have ended.
  std::vector<VariableRef> arguments = {}; ///< One per parameter, or null if the argument is constant.
  bool isJoined = false;

  /// Returns the variables that are not null.
  std::vector<VariableRef> all() const;
};

/// A thread that a unit may start, at most once.
struct Thread {
  std::string component;
  llvm::SMRange site;         ///< The range of the name after its `spawn`.
  std::vector<ExprRef> fixed; ///< For each parameter, its constant argument, or null if that depends on the run.
  ThreadLinks links = {};
};

/// A component with values for its parameters, or else a condition over the variables of a system.
struct Unit {
  std::string name;
  Stage stage = Stage::Checked;
  std::vector<VariableRef> shared = {}; ///< The shared variables that its code names, even in unreachable parts.
  StmtRef body = {};                    ///< In the automaton form, this has only declarations.
  std::vector<State> states = {};       ///< The first is the initial one.
  std::vector<StmtRef> operations = {}; ///< The atomic steps of operations, which can run between any two other steps.
  StmtRef restart = {}; ///< The step that restarts the component, which can also run between any two steps.
  /// A thread waits for the step `start` before it begins. If other threads join it, it ends with the step `finish`.
  StmtRef start = {}, finish = {};
  std::vector<Thread> threads = {}; ///< Filled by the `threads` pass. A handle is a 1-based index into this.
  ExprRef condition = {};
  Columns columns = {}; ///< Filled by the layout pass.
};

/// Returns the columns of a variable, named after `name`.
std::vector<VariableModel> columnsOf(const Variable &variable, const std::string &name);

/// Returns the unshared state variables of a unit, in the order in which its code first names them.
std::vector<VariableRef> stateVariablesOf(const Unit &unit);

} // namespace tenon::ir

#endif // TENON_IR_CODE_UNIT_H
