//===- tenon/IR/Code/Unit.h - What the passes work on ---------------------===//

#ifndef TENON_IR_CODE_UNIT_H
#define TENON_IR_CODE_UNIT_H

#include "tenon/IR/Code/Stmt.h"
#include "tenon/IR/Types/VariableModel.h"

namespace tenon::ir {

/// A state of the automaton form.
struct State {
  struct Transition {
    StmtRef action;
    uint32_t target = 0; ///< The number of a state, or ErrorTarget.
  };
  std::string name; ///< It is empty between the actions of a chain `a -> b -> S`.
  llvm::SMRange range = {};
  bool accepting = true;
  bool isEnd = false, isStop = false, isIdle = false;
  std::vector<Transition> transitions = {};
};

/// The last pass that has run, in their order. Each stage has invariants, which Verifier.h checks.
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

/// The variables of a component as engines see them.
struct Columns {
  std::vector<VariableModel> own, shared, temporaries;
};

/// The shared variables between a thread and its parent.
struct ThreadLinks {
  VariableRef runs = {};                   ///< The `spawn` sets it. If the thread `isJoined`, its end clears it.
  VariableRef ended = {};                  ///< With `joinAll()`, it counts the threads of that parent that have ended.
  std::vector<VariableRef> arguments = {}; ///< By parameter. It is null for one that is fixed.
  bool isJoined = false;

  /// Those that are not null.
  std::vector<VariableRef> all() const;
};

/// A thread that a unit may start, once.
struct Thread {
  std::string component;
  llvm::SMRange site;         ///< The name behind its `spawn`.
  std::vector<ExprRef> fixed; ///< By parameter: the constant that it gets, or null if that depends on the run.
  ThreadLinks links = {};
};

/// A component with values for its parameters, or else a condition over the variables of a system.
struct Unit {
  std::string name;
  Stage stage = Stage::Checked;
  std::vector<VariableRef> shared = {}; ///< Those that its code names, even where that never runs.
  StmtRef body = {};                    ///< In the automaton form, it only declares.
  std::vector<State> states = {};       ///< The first is the initial one.
  std::vector<StmtRef> operations = {}; ///< These atomic steps are possible between any two others.
  StmtRef restart = {};                 ///< The same goes for this one, after which the component begins again.
  /// A thread waits for the first of these steps before it begins. If others wait for it, it ends with the second.
  StmtRef start = {}, finish = {};
  std::vector<Thread> threads = {}; ///< The pass `threads` lists them. A handle is a position here, from 1.
  ExprRef condition = {};
  Columns columns = {}; ///< The layout fills them.
};

/// The columns of a variable, which gets this name.
std::vector<VariableModel> columnsOf(const Variable &variable, const std::string &name);

/// The variables of a unit's state other than the shared ones, in the order in which its code first names them.
std::vector<VariableRef> stateVariablesOf(const Unit &unit);

} // namespace tenon::ir

#endif // TENON_IR_CODE_UNIT_H
