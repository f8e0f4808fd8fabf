//===- SyncCode.h - The statements of threads, as synchronization sees them -===//

#ifndef TENON_LIB_REPAIR_EDITS_SYNCCODE_H
#define TENON_LIB_REPAIR_EDITS_SYNCCODE_H

#include "EditText.h"
#include "LockRoles.h"

#include <deque>

namespace tenon {

/// The editable blocks of a system with the effects of their statements. The families add their edits to it.
class SyncCode : public EditText {
public:
  explicit SyncCode(const EditWords &words);

  /// Statements one after the other, between which other threads can move.
  struct Block {
    const ast::Definition *owner;
    const Outline::Row *row;
    std::vector<Effects> effects; ///< Of each statement.

    size_t size() const { return effects.size(); }
    const ast::Statement &statement(size_t at) const { return *row->steps[at].statement; }
    llvm::StringRef text(size_t at) const { return row->steps[at].text; }
    /// The text of the statements from `begin` to before `end`.
    llvm::StringRef text(size_t begin, size_t end) const { return between(text(begin).begin(), text(end - 1).end()); }
  };

  /// Whether some call has one of these roles.
  bool calls(const Effects &effects, llvm::ArrayRef<CallRole> some) const;
  /// Whether the code does nothing but calls with these roles.
  bool onlyCalls(const Effects &effects, llvm::ArrayRef<CallRole> some) const;
  /// Whether it may wait for anything but a lock.
  bool waits(const Effects &effects) const { return effects.waits || calls(effects, CallRole::Wait); }
  bool mayBlock(const Effects &effects) const { return waits(effects) || calls(effects, CallRole::Take); }
  /// Whether a definition makes a call with this role to the provider of another call.
  bool callsProvider(const ast::Definition &definition, const OperationCall &like, CallRole role) const;

  /// Each operation of each provider that the system calls, if it has neither arguments nor a result.
  std::vector<OperationCall> plainCalls() const;
  /// Returns a name that the system does not use.
  std::string unusedName(llvm::StringRef wish) const;

  /// Adds an edit that can only matter to a run that gets to the statement `at`.
  ModelEdit &add(EditKind kind, const Block &block, size_t at, std::vector<SourceEdit> changes,
                 std::string description);

  const EditWords &words;
  const EffectFinder finder;
  const LockRoles roles;
  std::vector<Block> blocks;
  std::vector<ModelEdit> edits;

private:
  std::deque<Outline> outlines;
  llvm::StringSet<> usedNames;
};

/// Returns the text of a call without arguments, as in `m.lock()`. A primitive is passed, as in `done(group)`.
std::string textOfCall(const OperationCall &call);

/// Returns the statements in the braces of a `synchronized`, or the one that it has without braces.
llvm::ArrayRef<const ast::Statement *> statementsUnder(const ast::SynchronizedStatement &locked);

// Each family has its own file.
void addLockEdits(SyncCode &code);
void addPrimitiveEdits(SyncCode &code);
void addReorderEdits(SyncCode &code);
void addRetestEdits(SyncCode &code);
void addSectionEdits(SyncCode &code);
void addSignalEdits(SyncCode &code);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_SYNCCODE_H
