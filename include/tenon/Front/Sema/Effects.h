//===- tenon/Front/Sema/Effects.h - The effects of source code ------------===//
//
// These effects name variables, stores and calls as the source does, for code that edits the source. The passes need
// only the flags of ir::Effects.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_EFFECTS_H
#define TENON_FRONT_SEMA_EFFECTS_H

#include "tenon/Front/Sema/Meanings.h"

#include <set>

namespace tenon {

/// The built-in operations of a mutex, which `synchronized` calls.
constexpr llvm::StringLiteral MutexLock = "lock", MutexUnlock = "unlock";

/// A call of another component's operation, or a use of a `shared mutex` or of a synchronization primitive of the
/// library.
struct OperationCall {
  std::string prefix;   ///< The prefix that selects the provider, such as `cond[i].`, without white space.
  llvm::StringRef name; ///< The name of the operation.
  /// The called operation. Null for a mutex, or if the system has no provider.
  const ast::FunctionStatement *operation = nullptr;
  const ast::ComponentDefinition *provider =
      nullptr; ///< The component that defines the operation. Null if `operation` is null.
  bool isMutexCall = false;
  bool isCondCall =
      false; ///< True if the call waits on or signals a condition variable, including the one built into a mutex.
  /// For a call on a synchronization primitive of the library, the name of its type. `prefix` is then the call's first
  /// argument, and `operation` is null.
  llvm::StringRef primitiveTypeName = {};
};

/// What some code may do, including its callees. An element or a field counts as its whole variable.
struct Effects {
  /// The names that the code reads and writes, including constants, parameters, buffers and declared variables.
  std::set<llvm::StringRef> reads, writes;
  std::set<llvm::StringRef>
      sharedVariables; ///< The shared variables that the code, or an operation that it calls, reads or writes.
  std::vector<const ast::SimpleStatement *> stores; ///< The assignments, with `++` and `--`.
  std::vector<OperationCall> calls;                 ///< The calls of operations, in source order.
  bool readsShared = false, writesShared = false;
  bool hasPlainAction = false; ///< True if the code performs an action that is not a send, a receive or a call.
  bool communicates = false;   ///< True if the code sends or receives.
  bool mayWait =
      false; ///< True if the code may wait for a message, a partner or a shared variable. Calls do not count.
  bool hasAssertion = false;
  bool mayJumpOut = false; ///< True if a `return`, `break` or `continue` may leave the code.
  bool callsFunction = false;
  bool hasEndlessLoop = false; ///< True if the code has a loop without an exit.
  size_t statementCount = 0;   ///< The number of statements in the code.

  /// Returns true if another thread could observe the code or influence it.
  bool interactsWithOtherThreads() const { return readsShared || writesShared || communicates || !calls.empty(); }
  bool hasActionOrCommunication() const { return hasPlainAction || communicates; }
};

/// Computes the Effects of source code. Each query takes time linear in the code and its callees.
class EffectFinder {
public:
  /// Requires that Meanings::check() has run. The providers of operations are looked up among the definitions in
  /// `system`.
  EffectFinder(const Meanings &meanings, llvm::ArrayRef<const ast::Definition *> system)
      : meanings(meanings), systemDefinitions(system) {}

  /// Returns the effects of a statement or an expression. A function definition within the code has no effects, but a
  /// call has those of the callee.
  Effects effectsOf(ast::Node code) const;

private:
  class Walk;
  const Meanings &meanings;
  llvm::ArrayRef<const ast::Definition *> systemDefinitions;
};

/// Returns the statement that is equivalent to an action, which must have a label.
ast::SimpleStatement asSimpleStatement(const ast::Action &action);
/// Returns true if a loop has no condition, or the condition `true`.
bool isEndlessLoop(const ast::LoopStatement &loop);
const ast::Expr &withoutParentheses(const ast::Expr &expression);
/// Returns the operations of a component in source order.
std::vector<const ast::FunctionStatement *> operationsOf(const ast::ComponentDefinition &provider);

} // namespace tenon

#endif // TENON_FRONT_SEMA_EFFECTS_H
