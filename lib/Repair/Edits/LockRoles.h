//===- LockRoles.h - Which operations lock, wait and wake -----------------===//

#ifndef TENON_LIB_REPAIR_EDITS_LOCKROLES_H
#define TENON_LIB_REPAIR_EDITS_LOCKROLES_H

#include "tenon/Front/Sema/Effects.h"

#include "llvm/ADT/StringSet.h"

#include <map>

namespace tenon {

enum class CallRole {
  Take,    ///< It changes the provider in a way that another operation undoes, and waits only for that, or fails.
  Release, ///< It undoes a Take.
  Wait,    ///< It waits for something else.
  Wake,    ///< It changes only what waits depend on, and may end one.
  Enlist,  ///< It changes only what waits depend on, and ends none.
  Read,
  Write,
};

/// Returns a text that is equal for the calls of one provider.
std::string providerKeyOf(const OperationCall &call);

/// Returns the calls of the same primitive that have no result, and need no value of the model.
std::vector<OperationCall> plainCallsOfPrimitive(const OperationCall &call);

/// Returns the call that takes a read-write lock for writing, if this one takes it for reading.
std::optional<OperationCall> exclusiveFormOf(const OperationCall &take);

/// Finds the roles of operations from their guards and stores, in time quadratic in the operations of each provider.
class LockRoles {
public:
  LockRoles(llvm::ArrayRef<const ast::Definition *> system, const EffectFinder &finder);

  CallRole of(const OperationCall &call) const;
  /// Returns the call that undoes a Take.
  OperationCall releaseOf(const OperationCall &take) const;
  /// Whether an operation counts, so that to call it twice is not the same as to call it once.
  bool counts(const OperationCall &call) const;
  /// Whether two operations store to the same variables.
  bool changesTheSame(const OperationCall &one, const OperationCall &other) const;
  /// The calls in a component or function.
  llvm::ArrayRef<OperationCall> callsIn(const ast::Definition &definition) const { return calls.at(&definition); }

private:
  /// The role that follows from the operation alone, however the system uses it.
  CallRole declaredRoleOf(const OperationCall &call) const;
  void addProvider(const ast::ComponentDefinition &provider, const EffectFinder &finder);

  std::map<const ast::FunctionStatement *, CallRole> roles;
  std::map<const ast::FunctionStatement *, const ast::FunctionStatement *> releases;
  std::map<const ast::FunctionStatement *, std::set<llvm::StringRef>> written;
  std::set<const ast::FunctionStatement *> counting;
  std::map<const ast::Definition *, std::vector<OperationCall>> calls;
  llvm::StringSet<> bracketed; ///< One definition both takes and releases each of these providers.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_LOCKROLES_H
