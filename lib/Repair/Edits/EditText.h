//===- EditText.h - How edits are written and described -------------------===//
//
// The families of edits decide what changes. This file knows where the semicolons, braces and line breaks go.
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

inline llvm::StringRef between(const char *begin, const char *end) {
  return {begin, static_cast<size_t>(end - begin)};
}

/// Whether one text points into another.
inline bool isPartOf(llvm::StringRef part, llvm::StringRef whole) {
  return whole.begin() <= part.begin() && part.end() <= whole.end();
}

inline std::string withPartReplaced(llvm::StringRef whole, llvm::StringRef part, llvm::StringRef text) {
  return cat(between(whole.begin(), part.begin()), text, between(part.end(), whole.end()));
}

/// Returns the tokens of a text that are no comments.
std::vector<TextToken> codeTokensOf(llvm::StringRef text);
bool hasComments(llvm::StringRef code);
std::string withoutComments(llvm::StringRef code);
/// Returns some code without its comments and line breaks.
std::string oneLineOf(llvm::StringRef code);
/// Returns a statement up to the last token before its semicolon, or all of it if it has none.
llvm::StringRef withoutSemicolon(llvm::StringRef statement);
/// Puts parentheses around a condition that has this operator or a `?`, so that it can be joined with another.
std::string groupedIfHas(llvm::StringRef condition, llvm::StringRef sign);
/// Returns the text of an expression plus `by`, which is 1 or -1.
std::string shiftedByOne(const ast::Expr &expression, int by);
/// Returns `(i+1)%N` for an `i` that goes from 0 to `N-1`, and `1-i` if it goes to 1.
std::string nextInRing(llvm::StringRef name, const ast::Expr &last);

/// Returns a text in backquotes, on one line and shortened.
std::string quote(llvm::StringRef text);
/// Says that one text becomes another. Long ones are shortened to the words that differ, with a few around them.
std::string describeReplacement(llvm::StringRef before, llvm::StringRef after);

/// Returns the tokens of a text without white space and comments, so that equal code compares equal.
std::string keyOf(llvm::StringRef text);

/// Remembers the results of keyOf(), which is slow. They are valid as long as this object.
class CodeKeys {
public:
  /// It does not depend on the layout, or on the lengths of names.
  struct Size {
    ptrdiff_t tokens = 0;
    ptrdiff_t signs = 0;    ///< The characters of the operators and numbers.
    bool hasNumber = false; ///< A 0 does not count.
  };

  llvm::StringRef of(llvm::StringRef text) { return lookUp(text).key; }
  /// The result is equal for edits that write the same code to the same places.
  std::string of(const ModelEdit &edit);
  Size sizeOf(llvm::StringRef text) { return lookUp(text).size; }
  bool areSame(llvm::StringRef one, llvm::StringRef other) { return of(one) == of(other); }

private:
  struct Entry {
    std::string key;
    Size size;
  };
  const Entry &lookUp(llvm::StringRef text);

  llvm::StringMap<Entry> known;
};

/// Names the place in front of a step, as in " before `eat`".
std::string placeIn(const Outline::Row &row, size_t at);

/// Makes changes of one file. All texts that name a place have to point into it.
class EditText {
public:
  explicit EditText(llvm::StringRef file) : file(file) {}

  /// The text gets a space where it would run into a word beside it.
  SourceEdit edit(llvm::StringRef old, std::string text) const;
  /// Puts a step, with or without its semicolon, in front of the step `at`.
  SourceEdit insertion(const Outline::Row &row, size_t at, llvm::StringRef step) const;
  SourceEdit removal(const Outline::Row &row, size_t at) const;
  /// Returns the change that puts `head { … }` around whole statements.
  SourceEdit enclosure(llvm::StringRef head, llvm::StringRef statements) const {
    return enclosure(head, statements, statements);
  }
  /// The same, where the statements also get another text.
  SourceEdit enclosure(llvm::StringRef head, llvm::StringRef old, llvm::StringRef statements) const;
  /// Returns what has to stand between a statement and a new one before it.
  std::string gapBefore(llvm::StringRef statement) const;
  /// Returns a text of several lines, indented as if it began where `place` does.
  std::string movedTo(llvm::StringRef text, llvm::StringRef place) const;

private:
  llvm::StringRef file;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_EDITTEXT_H
