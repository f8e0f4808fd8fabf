//===- tenon/Front/Sema/Effects.h - What written code reads, writes and waits for -===//
//
// These effects name the variables, stores and calls as the source has them, for those who edit it. The passes need
// only the flags of ir::Effects.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_EFFECTS_H
#define TENON_FRONT_SEMA_EFFECTS_H

#include "tenon/Front/Sema/Meanings.h"

#include <set>

namespace tenon {

/// The language gives these operations to a mutex, and `synchronized` calls them.
constexpr llvm::StringLiteral MutexLock = "lock", MutexUnlock = "unlock";

/// A call of an operation, or a use of a `shared mutex` or of a primitive of the library.
struct OperationCall {
  std::string prefix;   ///< It selects the provider, as `cond[i].` does. It has no white space.
  llvm::StringRef name; ///< Of the operation.
  const ast::FunctionStatement *operation = nullptr;  ///< Null for a mutex, and where the system has no provider.
  const ast::ComponentDefinition *provider = nullptr; ///< Null in the same cases.
  bool isOfMutex = false;
  bool isOfCond = false; ///< It waits on a condition variable or signals one, perhaps that of a mutex.
  /// For a primitive, this is the name of its type, and the prefix is the first argument. It has no operation.
  llvm::StringRef primitive = {};
};

/// What some code may do, with the functions that it calls. An element or a field counts as its whole variable.
struct Effects {
  std::set<llvm::StringRef> reads, writes; ///< These also have constants, parameters, buffers and declared variables.
  std::set<llvm::StringRef> shared; ///< The shared variables among them, with those of the operations that it calls.
  std::vector<const ast::SimpleStatement *> stores; ///< The assignments, with `++` and `--`.
  std::vector<OperationCall> calls;                 ///< In the order of the text.
  bool readsShared = false, writesShared = false;
  bool acts = false;         ///< It does a plain action.
  bool communicates = false; ///< It sends or receives.
  bool waits = false;        ///< It may wait for a message, a partner or a shared variable. Calls do not count here.
  bool asserts = false;
  bool jumps = false; ///< A `return`, `break` or `continue` may leave it.
  bool callsFunction = false;
  bool isEndless = false; ///< It has a loop that nothing ends.
  size_t statements = 0;  ///< It consists of so many.

  /// Whether another thread could notice it, or change its course.
  bool isShared() const { return readsShared || writesShared || communicates || !calls.empty(); }
  bool isVisible() const { return acts || communicates; }
};

/// Each question takes time linear in the code and in what it calls.
class EffectFinder {
public:
  /// The meanings must be checked. `system` has the definitions among which the providers of operations are.
  EffectFinder(const Meanings &meanings, llvm::ArrayRef<const ast::Definition *> system)
      : meanings(meanings), system(system) {}

  /// The code is a statement or an expression. A function has effects only where it is called.
  Effects of(ast::Node code) const;

private:
  class Walk;
  const Meanings &meanings;
  llvm::ArrayRef<const ast::Definition *> system;
};

/// Returns the statement that does the same as an action, which must have a label.
ast::SimpleStatement asSimpleStatement(const ast::Action &action);
/// Whether a loop has no condition, or the condition `true`.
bool isEndlessLoop(const ast::LoopStatement &loop);
const ast::Expr &withoutParentheses(const ast::Expr &expression);
/// Returns the operations of a component in the order of the text.
std::vector<const ast::FunctionStatement *> operationsOf(const ast::ComponentDefinition &provider);

} // namespace tenon

#endif // TENON_FRONT_SEMA_EFFECTS_H
