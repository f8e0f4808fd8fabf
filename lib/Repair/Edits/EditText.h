//===- EditText.h - Formatting of edits and their descriptions ------------===//
//
// The edit generators decide what changes. The helpers in this file place the semicolons, braces and line breaks.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_EDITS_EDITTEXT_H
#define TENON_LIB_REPAIR_EDITS_EDITTEXT_H

#include "Outline.h"

#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/StringExtras.h"

namespace tenon {

template <typename... Parts> std::string cat(const Parts &...parts) {
  return llvm::join_items("", parts...);
}

inline llvm::StringRef textBetween(const char *begin, const char *end) {
  return {begin, static_cast<size_t>(end - begin)};
}

/// Returns true if `part` is a slice of `whole`, judged by address.
inline bool isSliceOf(llvm::StringRef part, llvm::StringRef whole) {
  return whole.begin() <= part.begin() && part.end() <= whole.end();
}

inline std::string withPartReplaced(llvm::StringRef whole, llvm::StringRef part, llvm::StringRef text) {
  return cat(textBetween(whole.begin(), part.begin()), text, textBetween(part.end(), whole.end()));
}

/// Returns the tokens of a text, without comments.
std::vector<TextToken> codeTokensOf(llvm::StringRef text);
bool hasComments(llvm::StringRef code);
std::string withoutComments(llvm::StringRef code);
/// Returns some code without its comments and line breaks.
std::string oneLineOf(llvm::StringRef code);
/// Returns a statement up to the last token before its semicolon, or all of it if it has none.
llvm::StringRef withoutSemicolon(llvm::StringRef statement);
/// Parenthesizes a condition that contains the operator `sign` or a `?`, so that it can be combined with another
/// condition.
std::string parenthesizedIfHas(llvm::StringRef condition, llvm::StringRef sign);
/// Returns the text of an expression plus `by`, which is 1 or -1.
std::string shiftedByOne(const ast::Expr &expression, int by);
/// Returns the cyclic successor of a variable: `(i+1)%N` if `i` ranges from 0 to `N-1`, and `1-i` if it ranges from 0
/// to 1.
std::string cyclicSuccessorText(llvm::StringRef name, const ast::Expr &last);

/// Returns a text in backquotes, on one line and shortened.
std::string quote(llvm::StringRef text);
/// Describes the replacement of one text by another. Long texts are cut to the words that differ, with some context.
std::string describeReplacement(llvm::StringRef before, llvm::StringRef after);

/// Returns the tokens of a text without white space and comments, so that equal code compares equal.
std::string normalizedCodeOf(llvm::StringRef text);

/// A cache for normalizedCodeOf(), which is slow. The returned strings are valid as long as this object.
class NormalizedCodeCache {
public:
  /// The size of some code, independent of its layout and the lengths of its names.
  struct Size {
    ptrdiff_t tokens = 0;
    ptrdiff_t symbolCharCount = 0; ///< The number of characters in operators and numbers.
    bool hasNumber = false;        ///< True if the code has a number other than 0.
  };

  llvm::StringRef keyOf(llvm::StringRef text) { return lookUp(text).normalizedCode; }
  /// Returns a key that is equal for edits that write the same code to the same places.
  std::string keyOf(const ModelEdit &edit);
  Size sizeOf(llvm::StringRef text) { return lookUp(text).size; }
  bool isSameCode(llvm::StringRef one, llvm::StringRef other) { return keyOf(one) == keyOf(other); }

private:
  struct Entry {
    std::string normalizedCode;
    Size size;
  };
  const Entry &lookUp(llvm::StringRef text);

  llvm::StringMap<Entry> entryOfText;
};

/// Describes the position before step `at`, as in " before `eat`".
std::string describePosition(const Outline::StepSequence &sequence, size_t at);

/// Builds the SourceEdits of one file. Positions are passed as strings, which must be slices of that file's text.
class EditText {
public:
  explicit EditText(llvm::StringRef file) : fileText(file) {}

  /// Returns the edit that replaces `old` with `text`, adding a space where the text would touch an adjacent word.
  SourceEdit edit(llvm::StringRef old, std::string text) const;
  /// Returns the edit that inserts a step, given with or without its semicolon, before step `at`.
  SourceEdit insertion(const Outline::StepSequence &sequence, size_t at, llvm::StringRef step) const;
  SourceEdit removal(const Outline::StepSequence &sequence, size_t at) const;
  /// Returns the change that puts `head { … }` around whole statements.
  SourceEdit wrapInBlock(llvm::StringRef head, llvm::StringRef statements) const {
    return wrapInBlock(head, statements, statements);
  }
  /// Returns the change that replaces the statements `old` with `head { statements }`.
  SourceEdit wrapInBlock(llvm::StringRef head, llvm::StringRef old, llvm::StringRef statements) const;
  /// Returns the white space to put between a statement and a new one before it: a line break with the same
  /// indentation, or a space.
  std::string separatorBefore(llvm::StringRef statement) const;
  /// Returns a text of several lines, indented as if it began where `place` does.
  std::string reindentedFor(llvm::StringRef text, llvm::StringRef place) const;

private:
  llvm::StringRef fileText;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_EDITTEXT_H
