//===- QuestionTokens.h - Detecting fixes that change the specification ---===//
//
// A fix may change the program, but not its *specification*: its assertions, constants, assumptions and `allow`
// comments. These are found among the tokens, so any C or C++ is supported. The comparison of runs has to catch what
// this misses.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_QUESTIONTOKENS_H
#define TENON_LIB_C_SYNC_QUESTIONTOKENS_H

#include "tenon/C/Repair/MutationText.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon::seq::sync {

/// An edit that replaces a substring of a source file.
struct Replacement {
  llvm::StringRef oldText;
  std::string newText;
};

/// A macro, a `const` or `constexpr` variable or an enumerator that is defined by an integer literal.
struct NamedConstant {
  llvm::StringRef name, literal;
  uint64_t value = 0;

  /// Returns the edit that increments the constant.
  Replacement incrementEdit() const;
};
std::vector<NamedConstant> namedConstantsIn(llvm::ArrayRef<SourceFile> files);

/// Returns the first assertion of the old files that the new ones lack, compared by tokens. Returns an empty string if
/// none is missing, or if at least as many were added, in which case they count as rewritten (a SpecificationChange).
llvm::StringRef findLostAssertion(llvm::ArrayRef<SourceFile> old, llvm::ArrayRef<SourceFile> now);

struct SpecificationChange {
  std::string description;
  std::vector<Replacement> undoEdits = {}; ///< The edits of the new files that undo the change.
  bool increasesConstant =
      false; ///< True if the change increases a constant, which a real fix may have to do for a buffer size.
  bool changesAssertion = false;
};
/// Finds the changed constants, the new assumptions and conditional directives, and the lines that a `// tenon: allow`
/// newly covers.
std::vector<SpecificationChange> findSpecificationChanges(const llvm::SourceMgr &old, const llvm::SourceMgr &now);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_QUESTIONTOKENS_H
