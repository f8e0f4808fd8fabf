//===- LockRoles.h - Which operations lock, wait and wake -----------------===//

#ifndef TENON_LIB_REPAIR_EDITS_LOCKROLES_H
#define TENON_LIB_REPAIR_EDITS_LOCKROLES_H

#include "tenon/Front/Sema/Effects.h"

#include "llvm/ADT/StringSet.h"

#include <map>

namespace tenon {

enum class CallRole {
  Acquire,         ///< Acquires a lock: waits for it or fails, and makes a change that another operation undoes.
  Release,         ///< Releases a lock, by undoing an Acquire.
  Wait,            ///< Waits for something other than a lock.
  Wake,            ///< Changes only variables that waits depend on, and may end a wait, like `notify`.
  RegisterPending, ///< Changes only variables that waits depend on, but ends no wait, like `add` of a WaitGroup.
  Read,
  Write,
};

/// Returns a key that is equal for all calls of one *provider*: the component, mutex or library object whose operations
/// are called.
std::string providerKeyOf(const OperationCall &call);

/// Returns all operations on the same library object as `call`, such as a semaphore, that have no result and need no
/// further arguments.
std::vector<OperationCall> argumentFreeCallsOfPrimitive(const OperationCall &call);

/// Returns the write-lock call that corresponds to `take`, if `take` acquires a read lock.
std::optional<OperationCall> writeLockCallFor(const OperationCall &take);

/// Infers from its guards and assignments whether each operation acquires, releases, waits or wakes. Takes time
/// quadratic in the operations of each component.
class LockRoles {
public:
  LockRoles(llvm::ArrayRef<const ast::Definition *> system, const EffectFinder &finder);

  CallRole roleOf(const OperationCall &call) const;
  /// Returns true if the code may wait for something other than a lock.
  bool mayWaitForCondition(const Effects &effects) const {
    return effects.mayWait ||
           llvm::any_of(effects.calls, [&](const OperationCall &call) { return roleOf(call) == CallRole::Wait; });
  }
  /// Returns true if the code changes nothing, so that it can be repeated or left out.
  bool onlyReads(const Effects &effects) const {
    return effects.writes.empty() && !effects.hasActionOrCommunication() &&
           llvm::all_of(effects.calls, [&](const OperationCall &call) { return roleOf(call) == CallRole::Read; });
  }
  /// Returns the call that releases the lock that `take` acquires.
  OperationCall releaseOf(const OperationCall &take) const;
  /// Returns true if the operation is not idempotent: calling it twice differs from calling it once.
  bool isCounting(const OperationCall &call) const;
  /// Returns true if two operations store to the same variables.
  bool storesToSameVariables(const OperationCall &one, const OperationCall &other) const;
  /// Returns the calls in a component or function.
  llvm::ArrayRef<OperationCall> callsIn(const ast::Definition &definition) const {
    return callsByDefinition.at(&definition);
  }

private:
  /// Returns the role that follows from the operation's definition alone, regardless of how the system uses it.
  CallRole declaredRoleOf(const OperationCall &call) const;
  void classifyOperationsOf(const ast::ComponentDefinition &provider, const EffectFinder &finder);

  std::map<const ast::FunctionStatement *, CallRole> roleOfOperation;
  std::map<const ast::FunctionStatement *, const ast::FunctionStatement *> releaseOfAcquire;
  std::map<const ast::FunctionStatement *, std::set<llvm::StringRef>> writtenVariables;
  /// The operations that increment or decrement a variable.
  std::set<const ast::FunctionStatement *> countingOperations;
  std::map<const ast::Definition *, std::vector<OperationCall>> callsByDefinition;
  llvm::StringSet<> providersUsedAsLocks; ///< The providerKeyOf() of each lock or semaphore that a single definition
                                          ///< both acquires and releases.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_LOCKROLES_H
