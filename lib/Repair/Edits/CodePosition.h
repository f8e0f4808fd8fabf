//===- CodePosition.h - A statement and the code around it ----------------===//

#ifndef TENON_LIB_REPAIR_EDITS_CODEPOSITION_H
#define TENON_LIB_REPAIR_EDITS_CODEPOSITION_H

#include "SystemCode.h"

namespace tenon {

/// The position before a statement of a component or function, or at the end of a block. Each query takes time linear
/// in the statements of the definition.
struct CodePosition {
  const Outline *outline;
  const Outline::StepSequence *sequence;
  size_t at;

  const Outline::Step &step() const { return sequence->steps[at]; }
  CodePosition withIndex(size_t index) const { return {outline, sequence, index}; }
  bool operator==(const CodePosition &) const = default;

  /// Returns the statement that directly contains this position, or nothing at the top of a function or component.
  std::optional<CodePosition> parent() const;
  /// Returns the start of each block that this statement directly contains, such as the branches of an `if`.
  std::vector<CodePosition> childBlocks() const;
  /// Returns the earlier statements of this block and of the blocks around it, in source order.
  std::vector<CodePosition> precedingStatements() const;

  /// Returns true if this position's block is a branch that ends in a jump past the code after its branching statement.
  bool isInEarlyExit() const;
  /// Returns this statement if it is a store, such as `n = 0` or `n++`, and otherwise null.
  const ast::SimpleStatement *store(const SystemCode &system) const;

  /// The code that takes a lock and the call that releases it. For `synchronized (m)`, `release` is empty.
  struct HeldLock {
    std::string acquire, release;
    bool operator==(const HeldLock &) const = default;
  };
  /// Returns the locks that the same function has taken on the way to this position, the outermost first.
  std::vector<HeldLock> heldLocks(const SystemCode &system) const;

  /// Returns the change that runs this statement only if `condition` holds. If the statement is all that an `if`
  /// without `else` does, the change strengthens that `if`.
  SourceEdit runOnlyIf(llvm::StringRef condition, const EditText &file) const;
};

/// Returns the positions of all statements of a definition. The actions of FSP alternatives are not statements.
std::vector<CodePosition> statementsOf(const Outline &outline);

/// Returns the only branch of an `if` without `else`, and null for any other statement.
const ast::IfStatement::Branch *onlyBranchOf(const ast::Statement *statement);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_CODEPOSITION_H
