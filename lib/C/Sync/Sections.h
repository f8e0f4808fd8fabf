//===- Sections.h - Critical sections in the text -------------------------===//
//
// These functions look at the text of a single function, and treat locks as equal if they are written alike. That is
// only a heuristic, which checking the edited program confirms or refutes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_SECTIONS_H
#define TENON_LIB_C_SYNC_SECTIONS_H

#include "Rewriter.h"

namespace tenon::seq::sync {

struct Lock {
  std::string name;                     ///< The user-visible name, in backticks.
  std::string acquireCode, releaseCode; ///< The statements that acquire and release the lock.
  std::string objectKey =
      {}; ///< Identifies the lock (see SyncOperation::objectKey), or is empty if the program does not use the lock yet.
  std::string acquireForReading = {};
};

/// One statement, or consecutive statements of a block.
struct StatementRange {
  const StatementNode *first = nullptr, *last = nullptr;

  llvm::StringRef text() const { return textBetween(first->text.begin(), last->text.end()); }
  /// Returns the statements of the range and all statements within them, in source order.
  std::vector<const StatementNode *> statementsAndDescendants() const;
  unsigned syncRoles() const;
  unsigned effects() const;
  /// Returns true if `jump`, which lies within the range, transfers control out of it.
  bool isExitedBy(const StatementNode &jump) const;
};

/// Returns the smallest statement range that contains two statements of one function. They may be the same.
StatementRange enclosingRange(const StatementNode &a, const StatementNode &b);
/// Returns the statement that acquired the lock `object`, if that is still held before `node`. Otherwise returns
/// null.
const StatementNode *acquirerOf(const StatementNode &node, llvm::StringRef object);
/// Returns the later statement of the same block that releases the lock that `acquirer` acquires, or null.
const StatementNode *releaserOf(const StatementNode &acquirer);

/// Inserts `releaseCode` before a jump, or before the sleep if one directly precedes the jump. A returned value is
/// computed while the lock is still held.
void releaseBefore(const StatementNode &jump, const std::string &releaseCode, Rewriter &rewriter);
/// Extends a statement range until no critical section of the lock overlaps it only partly.
StatementRange extendToWholeSections(StatementRange region, const Lock &lock);
/// Whether a critical section was inserted, and what else was changed so that no thread waits while holding the lock.
struct SectionResult {
  bool wasInserted = false;
  bool movesSleep = false;
  bool releasesLockInLoop = false;
};
/// Turns a range from extendToWholeSections() into one critical section, merging the sections within it. With `widens`,
/// an adjacent section of the same lock is extended over the range, instead of adding a new one.
SectionResult makeCriticalSection(StatementRange region, const Lock &lock, bool widens, const CodeOutline &outline,
                                  Rewriter &rewriter);
/// Locks each iteration of a `while` loop whose body is a block. The critical section covers the loop's condition and
/// the body up to the statement `last`, or only the condition if `last` is null.
SectionResult lockEachIteration(const StatementNode &loop, const StatementNode *last, const Lock &lock,
                                Rewriter &rewriter);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_SECTIONS_H
