//===- EditText.h - How edits are written and described -------------------===//
//
// The families of edits decide what changes. This file knows where the semicolons, braces and line breaks go.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_EDITS_EDITTEXT_H
#define TENON_LIB_REPAIR_EDITS_EDITTEXT_H

#include "Outline.h"

#include "llvm/ADT/StringExtras.h"

namespace tenon {

template <typename... Parts> std::string cat(const Parts &...parts) {
  return llvm::join_items("", parts...);
}

inline llvm::StringRef between(const char *begin, const char *end) {
  return {begin, static_cast<size_t>(end - begin)};
}

/// Returns a text in backquotes, on one line and shortened.
std::string quote(llvm::StringRef text);

/// Returns the tokens of a text without white space and comments, so that equal code compares equal.
std::string keyOf(llvm::StringRef text);

/// Names the place in front of a step, as in " before `eat`".
std::string placeIn(const Outline::Row &row, size_t at);

/// Makes changes of one file. All texts that name a place have to point into it.
class EditText {
public:
  explicit EditText(llvm::StringRef file) : file(file) {}

  SourceEdit edit(llvm::StringRef old, std::string text) const;
  /// Puts a step, with or without its semicolon, in front of the step `at`.
  SourceEdit insertion(const Outline::Row &row, size_t at, llvm::StringRef step) const;
  SourceEdit removal(const Outline::Row &row, size_t at) const;
  /// Returns what has to stand between a statement and a new one before it.
  std::string gapBefore(llvm::StringRef statement) const;
  /// Returns a text of several lines, indented as if it began where `place` does.
  std::string movedTo(llvm::StringRef text, llvm::StringRef place) const;

private:
  llvm::StringRef file;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_EDITTEXT_H
