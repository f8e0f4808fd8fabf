//===- SyncCode.h - Thread code, analyzed for synchronization edits -------===//

#ifndef TENON_LIB_REPAIR_EDITS_SYNCCODE_H
#define TENON_LIB_REPAIR_EDITS_SYNCCODE_H

#include "EditText.h"
#include "LockRoles.h"

#include <deque>

namespace tenon {

/// The statement blocks of a system's editable definitions, with the effects of each statement. Also collects the
/// synchronization edits.
class SyncCode : public EditText {
public:
  explicit SyncCode(const EditContext &editContext);

  /// A sequence of statements between which other threads can interleave.
  struct Block {
    const ast::Definition *owner;
    const Outline::StepSequence *sequence;
    std::vector<Effects> effects; ///< The effects of each statement.

    size_t size() const { return effects.size(); }
    const ast::Statement &statement(size_t at) const { return *sequence->steps[at].statement; }
    llvm::StringRef text(size_t at) const { return sequence->steps[at].text; }
    /// Returns the text of the statements in [begin, end).
    llvm::StringRef text(size_t begin, size_t end) const {
      return textBetween(text(begin).begin(), text(end - 1).end());
    }
  };

  /// Returns true if some call in `effects` has one of these roles.
  bool hasCallWithRole(const Effects &effects, llvm::ArrayRef<CallRole> some) const;
  /// Returns true if the code does nothing but make calls with these roles.
  bool hasOnlyCallsWithRole(const Effects &effects, llvm::ArrayRef<CallRole> some) const;
  bool mayBlock(const Effects &effects) const {
    return roles.mayWaitForCondition(effects) || hasCallWithRole(effects, CallRole::Acquire);
  }
  /// Returns true if the definition makes a call with this role to the same lock or component as the call `like`.
  bool callsProvider(const ast::Definition &definition, const OperationCall &like, CallRole role) const;

  /// Returns a call of each operation that has no arguments and no result, for each lock or component that the system
  /// calls.
  std::vector<OperationCall> argumentFreeCalls() const;
  /// Returns a name that the system does not use.
  std::string unusedName(llvm::StringRef wish) const;

  /// Adds an edit that affects only the runs that reach statement `at` of `block`.
  ModelEdit &addEdit(EditKind kind, const Block &block, size_t at, std::vector<SourceEdit> changes,
                     std::string description);

  const EditContext &editContext;
  const EffectFinder effectFinder;
  const LockRoles roles;
  std::vector<Block> blocks;
  std::vector<ModelEdit> edits;

private:
  std::deque<Outline> outlines;
  llvm::StringSet<> usedNames;
};

/// Returns the text of a call without arguments, as in `m.lock()`. A library object is passed as an argument:
/// `done(group)`.
std::string textOfCall(const OperationCall &call);

/// Returns the statements in the body of a `synchronized`, with or without braces.
llvm::ArrayRef<const ast::Statement *> bodyStatementsOf(const ast::SynchronizedStatement &locked);

// The families of synchronization edits, each in its own Sync*.cpp file.
void addLockEdits(SyncCode &code);
void addWaitGroupAndRwLockEdits(SyncCode &code);
void addReorderEdits(SyncCode &code);
void addRetestEdits(SyncCode &code);
void addCriticalSectionEdits(SyncCode &code);
void addSignalEdits(SyncCode &code);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_SYNCCODE_H
