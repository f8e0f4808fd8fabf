//===- LockStyles.h - The locking idioms of a program ---------------------===//

#ifndef TENON_LIB_C_SYNC_LOCKSTYLES_H
#define TENON_LIB_C_SYNC_LOCKSTYLES_H

#include "Sections.h"

namespace tenon::seq::sync {

class LockStyles {
public:
  LockStyles(const CodeOutline &outline, llvm::ArrayRef<std::string> testFiles);

  /// Returns the lock or semaphore that a statement acquires, or nothing if it is not known how to release it.
  std::optional<Lock> lockOf(const StatementNode &acquirer) const;
  /// If `part` of a statement accesses a struct member like `q->size`, returns a lock in the same struct, like
  /// `q->lock`.
  std::optional<Lock> lockInSameStruct(const StatementNode &node, llvm::StringRef part) const;
  /// Declares a new mutex for these statement ranges, next to the declarations of the `guarded` variables.
  Lock declareNewMutex(llvm::ArrayRef<StatementRange> regions, llvm::ArrayRef<VarId> guarded, Rewriter &rewriter) const;
  /// Returns the text of a library call with one argument, using the program's wrapper or macro if it has one.
  std::string callInProgramStyle(llvm::StringRef primitive, llvm::StringRef argument) const;

  /// The locks that the program takes, and the global mutexes that it only declares.
  std::vector<Lock> programLocks;

private:
  bool usesLibraryPrefix(llvm::StringRef prefix) const;
  std::optional<Lock> declaredLock(TypeId type, const std::string &name) const;

  const CodeOutline &outline;
  const StatementNode *mutexDefinitionSite =
      nullptr; ///< A function in the file that should define a new mutex which a header only declares.
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_LOCKSTYLES_H
