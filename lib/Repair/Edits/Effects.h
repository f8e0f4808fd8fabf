//===- Effects.h - What a statement reads, writes and waits for -----------===//
//
// All of this follows from the syntax tree and from the bodies of the functions and operations that are called. No
// name has a meaning of its own.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_EDITS_EFFECTS_H
#define TENON_LIB_REPAIR_EDITS_EFFECTS_H

#include "tenon/Repair/Edits/ModelEdits.h"

#include <set>

namespace tenon {

/// The language gives these operations to a mutex, and `synchronized` calls them.
constexpr llvm::StringLiteral MutexLock = "lock", MutexUnlock = "unlock";

/// A call of an operation, or a use of a `shared mutex`.
struct OperationCall {
  std::string prefix;   ///< It selects the provider, as `cond[i].` does. It has no white space.
  llvm::StringRef name; ///< Of the operation.
  const ast::FunctionStatement *operation = nullptr;  ///< Null for a mutex, and where the system has no provider.
  const ast::ComponentDefinition *provider = nullptr; ///< Null in the same cases.
  bool isOfMutex = false;
};

/// What some code may do, with the functions that it calls. An element or a field counts as its whole variable.
struct Effects {
  std::set<llvm::StringRef> reads, writes; ///< These also have constants, parameters, buffers and declared variables.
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

/// Resolves the names in the code of a system. Each question takes time linear in the code and in what it calls.
class EffectFinder {
public:
  explicit EffectFinder(llvm::ArrayRef<const ast::Definition *> system) : system(system) {}

  /// `owner` is the definition in which the code stands.
  Effects of(const ast::Statement &statement, const ast::Definition &owner) const;
  Effects of(const ast::Expr &expression, const ast::Definition &owner) const;

  /// Returns the declaration of a shared variable or mutex, or null if there is none with this name.
  const ast::SharedDefinition *findShared(llvm::StringRef name) const;

private:
  class Walk;
  llvm::ArrayRef<const ast::Definition *> system;
};

/// Returns the operations of a component in the order of the text.
std::vector<const ast::FunctionStatement *> operationsOf(const ast::ComponentDefinition &provider);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_EFFECTS_H
