//===- LockStyles.h - How a program writes its locks ----------------------===//

#ifndef TENON_LIB_C_SYNC_LOCKSTYLES_H
#define TENON_LIB_C_SYNC_LOCKSTYLES_H

#include "Sections.h"

namespace tenon::seq::sync {

class LockStyles {
public:
  LockStyles(const CodeOutline &outline, llvm::ArrayRef<std::string> testFiles);

  /// The lock or semaphore that a statement takes. There is none if it is not known how to give it back.
  std::optional<Lock> lockOf(const Node &taker) const;
  /// The lock that lies in one struct with a member that this part of a statement accesses.
  std::optional<Lock> memberLock(const Node &node, llvm::StringRef part) const;
  /// Declares a mutex for these regions, beside the variables that it guards.
  Lock newLock(llvm::ArrayRef<Region> regions, llvm::ArrayRef<VarId> guarded, Rewriter &rewriter) const;
  /// A call of a function of the library with one argument, through the program's wrapper or macro if it has one.
  std::string callOf(llvm::StringRef primitive, llvm::StringRef argument) const;

  /// The locks that the program takes, and the global mutexes that it only declares.
  std::vector<Lock> known;

private:
  bool uses(llvm::StringRef prefix) const;
  std::optional<Lock> declaredLock(TypeId type, const std::string &name) const;

  const CodeOutline &outline;
  const Node *home = nullptr; ///< The file of this function defines a new mutex that a header only declares.
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_LOCKSTYLES_H
