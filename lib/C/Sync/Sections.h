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
  std::string object = {}; ///< The lock's key (Operation::object), or empty if the program does not use the lock yet.
  std::string acquireForReading = {};
};

/// One statement, or consecutive statements of a block.
struct Region {
  const Node *first = nullptr, *last = nullptr;

  llvm::StringRef text() const { return between(first->text.begin(), last->text.end()); }
  /// Returns the region's statements and all statements within them, in source order.
  std::vector<const Node *> all() const;
  unsigned roles() const;
  unsigned effects() const;
  /// Returns true if `jump`, which lies in the region, leaves it.
  bool isLeftBy(const Node &jump) const;
};

/// Returns the smallest region that contains two statements of one function. They may be the same.
Region enclosingRegion(const Node &a, const Node &b);
/// Returns the statement that acquired the lock `object`, if that is still held before `node`. Otherwise returns null.
const Node *acquirerOf(const Node &node, llvm::StringRef object);
/// Returns the later statement of the same block that releases the lock that `taker` acquires, or null.
const Node *releaserOf(const Node &taker);

/// Releases a lock before a jump, and before a sleep that precedes the jump. A returned value is computed before the
/// release.
void releaseBefore(const Node &jump, const std::string &releaseCode, Rewriter &rewriter);
/// Grows a region until no critical section of the lock overlaps it only partly.
Region withWholeSections(Region region, const Lock &lock);
/// Whether a critical section was inserted, and what it excludes so that no thread waits while holding the lock.
struct SectionResult {
  bool wasInserted = false;
  bool movesSleep = false;
  bool pausesLoop = false;
};
/// Makes a region from withWholeSections() one critical section, merging the sections within it. With `widens`, an
/// adjacent section of the lock is extended over the region.
SectionResult makeCriticalSection(Region region, const Lock &lock, bool widens, const CodeOutline &outline,
                                  Rewriter &rewriter);
/// Makes a critical section of each iteration of a `while` with a block, from the test to the item `last`, which may be
/// null.
SectionResult lockEachIteration(const Node &loop, const Node *last, const Lock &lock, Rewriter &rewriter);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_SECTIONS_H
