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
  /// Compiles a pattern. Fails if the text is not an RE2 regular expression, or has no named group.
  static llvm::Expected<LinePattern> create(llvm::StringRef text);

  struct Match {
    llvm::json::Value record;
    unsigned coveredLineCount;    ///< The number of lines in which the match covers text.
    unsigned lineCountWithBlanks; ///< The number of lines that the match extends into, even if only with blanks.
    /// The text that the pattern did not capture: words before and after the match, and matched lines without a group.
    llvm::SmallVector<std::string, 0> unmatchedTexts = {};
    std::vector<std::string> repeatedKeys =
        {}; ///< The keys that occur more than once in an object that a group has captured.
  };
  /// Matches the pattern against `text`. The match must begin in the first line. Groups with the same name give an
  /// array.
  std::optional<Match> match(llvm::StringRef text) const;

  unsigned maxLineCount =
      1; ///< The most lines that a record can have: one more for each newline escape in the expression.
  std::string repeatedGroup; ///< The name of a group that `*`, `+` or a count repeats. Only its last match is kept.
  /// The prefix of the expression up to each named group, by the group's name.
  std::map<std::string, std::string> prefixPatterns;

private:
  std::string extractGroupNames(llvm::StringRef text);

  std::shared_ptr<const re2::RE2> expression;
  std::vector<std::string> groupNames; ///< One name for each capturing group.
  std::string lookaroundOpener;        ///< The opening of a lookahead or lookbehind group, which RE2 does not support.
};

/// Returns true if the text has more than blanks and punctuation.
bool hasWord(llvm::StringRef text);

/// Converts the text of a record's regex groups or CSV cells to JSON values.
class CellParser {
public:
  /// Converts a text to a value, parsing it as JSON or EDN if it begins with one of the `openers`. A number stays a
  /// string here, and is converted later if the model expects a number.
  llvm::json::Value valueOf(llvm::StringRef text, llvm::StringRef openers = "[{(\"#");
  /// Parses a comma-separated argument list, such as the `0, 3` of `put(0, 3)`.
  llvm::json::Value valuesOfList(llvm::StringRef text);

  std::vector<std::string> repeatedKeys; ///< The keys that occur more than once in an object that has been parsed.

private:
  std::optional<llvm::json::Value> parse(llvm::StringRef text, bool isEdn);
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LINEPATTERN_H
