//===- QuestionTokens.h - What the text of a program asks -----------------===//
//
// A fix may change the program, but not the question: its assertions, constants, assumptions and marks. These are found
// among the tokens, so that any C or C++ will do. What escapes that is left to the comparison of runs.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_QUESTIONTOKENS_H
#define TENON_LIB_C_SYNC_QUESTIONTOKENS_H

#include "tenon/C/Repair/MutationText.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon::seq::sync {

/// Another text for a part of a file.
struct Replacement {
  llvm::StringRef part;
  std::string text;
};

/// A macro, a `const` or `constexpr` variable or an enumerator that is defined by an integer literal.
struct NamedConstant {
  llvm::StringRef name, literal;
  uint64_t value = 0;

  /// The edit that makes it larger by one.
  Replacement raised() const;
};
std::vector<NamedConstant> namedConstantsIn(llvm::ArrayRef<SourceFile> files);

/// The first assertion of the old files that the new ones do not have with the same tokens. It is empty if there is
/// none, or if a new assertion takes the place of each, which is a QuestionChange.
llvm::StringRef findLostAssertion(llvm::ArrayRef<SourceFile> old, llvm::ArrayRef<SourceFile> now);

struct QuestionChange {
  std::string sentence;
  std::vector<Replacement> undoing = {}; ///< These edit the new files.
  bool isRaise = false;                  ///< A constant is larger, which a real fix may need for a buffer.
  bool isOfAssertion = false;
};
/// Finds the changed constants, the new assumptions and conditional directives, and the lines that a `// tenon: allow`
/// newly covers.
std::vector<QuestionChange> findQuestionChanges(const llvm::SourceMgr &old, const llvm::SourceMgr &now);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_QUESTIONTOKENS_H
