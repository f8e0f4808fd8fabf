//===- LinePattern.h - Records from lines of text -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LINEPATTERN_H
#define TENON_LIB_SERVICES_LOGS_LINEPATTERN_H

#include "llvm/Support/JSON.h"

#include <map>
#include <memory>

namespace re2 {
class RE2;
} // namespace re2

namespace tenon::logs {

/// A regular expression whose named groups are the fields of a record. Matching takes linear time.
class LinePattern {
public:
  /// It fails if the text is no regular expression of RE2, or has no named group.
  static llvm::Expected<LinePattern> create(llvm::StringRef text);

  struct Match {
    llvm::json::Value record;
    unsigned lines;        ///< It covers text in so many lines.
    unsigned reachedLines; ///< These include the lines that it has run into only with blanks.
    /// The words that it leaves before and behind its text, and its lines in which no group has matched.
    llvm::SmallVector<std::string, 0> unread = {};
    std::vector<std::string> repeatedKeys = {}; ///< As in Record.
  };
  /// The match has to begin in the first line. Groups with the same name give an array.
  std::optional<Match> match(llvm::StringRef text) const;

  unsigned lines = 1;   ///< The most that a record can have: one more for each `\n` in the expression.
  std::string repeated; ///< The name of a group that `*`, `+` or a count repeats. Only its last match is kept.
  /// For the name of each group, the expression as far as that group.
  std::map<std::string, std::string> beginnings;

private:
  std::string withoutNames(llvm::StringRef text);

  std::shared_ptr<const re2::RE2> expression;
  std::vector<std::string> names; ///< There is one for each group that captures.
  std::string looksAround;        ///< The opening of a group that looks ahead or behind, which RE2 cannot.
};

/// Whether a text has more than blanks and punctuation.
bool hasWord(llvm::StringRef text);

/// Reads the groups or the cells of one record.
class PartReader {
public:
  /// The text may be JSON or EDN if it begins with one of the `openers`. Numbers stay strings, which count as numbers
  /// wherever the model has one.
  llvm::json::Value valueOf(llvm::StringRef text, llvm::StringRef openers = "[{(\"#");
  /// Reads a part `values` that has all arguments of a call, as in `put(0, 3)`.
  llvm::json::Value valuesOfList(llvm::StringRef text);

  std::vector<std::string> repeatedKeys; ///< As in Record.

private:
  std::optional<llvm::json::Value> parse(llvm::StringRef text, bool isEdn);
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LINEPATTERN_H
