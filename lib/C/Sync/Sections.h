//===- Sections.h - Critical sections in the text -------------------------===//
//
// All of this reads the text of one function, and takes locks for equal if they are written alike. That is only a
// guess, which the search of the edited program confirms or refutes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_SECTIONS_H
#define TENON_LIB_C_SYNC_SECTIONS_H

#include "Rewriter.h"

namespace tenon::seq::sync {

struct Lock {
  std::string name;        ///< For people, in backquotes.
  std::string take, give;  ///< Statements.
  std::string object = {}; ///< As in an Operation. It is empty if the program does not use the lock yet.
  std::string takeToRead = {};
};

/// One statement, or neighbors in a block.
struct Region {
  const Node *first = nullptr, *last = nullptr;

  llvm::StringRef text() const { return between(first->text.begin(), last->text.end()); }
  /// With the statements within them, in the order of the text.
  std::vector<const Node *> all() const;
  unsigned roles() const;
  unsigned effects() const;
  /// Whether a statement within jumps out of it.
  bool isLeftBy(const Node &jump) const;
};

/// The smallest region with two statements of one function, or with one if both are the same.
Region hull(const Node &a, const Node &b);
/// The statement that has taken a lock which is still held before this one, or null.
const Node *takerOf(const Node &node, llvm::StringRef object);
/// The later statement of the same block that gives this lock back, or null.
const Node *giverOf(const Node &taker);

/// Gives a lock back before a jump, and before a sleep in front of it. A value that is returned is computed before
/// that.
void giveBefore(const Node &jump, const std::string &give, Rewriter &rewriter);
/// Grows a region until no section of the lock lies partly in it.
Region withWholeSections(Region region, const Lock &lock);
/// Whether a section has been written, and what it leaves out so that no thread waits with the lock.
struct Enclosure {
  bool isWritten = false;
  bool movesSleep = false;
  bool pausesLoop = false;
};
/// Makes such a region one critical section, into which those within it merge. With `widens`, a section of the lock
/// that ends or begins right beside it takes it in.
Enclosure enclose(Region region, const Lock &lock, bool widens, const CodeOutline &outline, Rewriter &rewriter);
/// Makes a section of each round of a `while` with a block, from the test up to an item `last`, which may be null.
Enclosure encloseRounds(const Node &loop, const Node *last, const Lock &lock, Rewriter &rewriter);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_SECTIONS_H
