//===- ProgramVersions.h - Which statement has become which ---------------===//

#ifndef TENON_LIB_C_SYNC_PROGRAMVERSIONS_H
#define TENON_LIB_C_SYNC_PROGRAMVERSIONS_H

#include "CodeKeys.h"

namespace tenon::seq::sync {

/// Pairs the statements of two versions of a program, within the functions that have the same file and name. Blocks
/// have no partners. The time is quadratic in the longest function that has changed.
class ProgramVersions {
public:
  ProgramVersions(const CodeOutline &old, const CodeOutline &now);

  /// The statement of the other version that has the same shape, or null. It may have moved.
  const Node *twinOf(const Node &node) const { return twins.lookup(&node); }
  /// The twin, or else a statement of the same form that stands in the same place, or else null.
  const Node *counterpartOf(const Node &node) const { return counterparts.lookup(&node); }
  /// The body of the same function in the other version, or null.
  const Node *otherBodyOf(const Node &node) const;
  /// The new statement before which one of the old version would stand, or null if that is the end of its function.
  const Node *successorOf(const Node &old) const { return successors.lookup(&old); }

  const CodeOutline &old, &now;

private:
  using Statements = std::vector<const Node *>;
  void align(const Statements &earlier, const Statements &later);
  void pairChanged(llvm::ArrayRef<const Node *> earlier, llvm::ArrayRef<const Node *> later, const Node *next);

  llvm::DenseMap<const Node *, const Node *> twins, counterparts, successors;
};

/// The body of the function that has this statement.
const Node &bodyAround(const Node &node);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PROGRAMVERSIONS_H
