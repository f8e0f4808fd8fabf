//===- Record.h - One entry of a log, in any format -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RECORD_H
#define TENON_LIB_SERVICES_LOGS_RECORD_H

#include "RecordPositions.h"

#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// One entry of a log: a parsed object, or a line that could not be parsed as one.
struct Record {
  llvm::json::Value value = nullptr;
  std::string syntaxError;       ///< The syntax error, or empty for a valid object.
  uint64_t line = 0, column = 0; ///< Where the object begins, or where its syntax error is.
  std::string skippedText =
      {}; ///< The raw text to scan for overlooked events: a comment, an unparsed line, or a line with color codes.
  bool isMalformedRecord = false; ///< True if the record has a syntax error, but begins like an object or is a CSV row.
  bool isCutOff = false;          ///< True if the only error is that the log ends inside the record.
  bool isFatal = false;           ///< True if the record's syntax error prevents reading later records.
  bool isComment = false; ///< True for text after `;` that was skipped as an EDN comment, but may not be meant as one.
  bool isAboveCsvHeader = false; ///< True for a line above a CSV header.
  bool hasTooFewCells = false;   ///< True for a CSV row that ends before the header's last named column.
  /// True if the row's session key has a different number of decimal places than an earlier key, as `1.0` after `1`.
  bool hasInconsistentKeyDecimals = false;
  bool continuesPreviousMatch =
      false; ///< True if the previous record's pattern match extended into this line, but only over its leading blanks.
  llvm::SmallVector<std::string, 0> unmatchedTexts =
      {};                                     ///< The text of the record's lines that its pattern did not match.
  std::vector<std::string> repeatedKeys = {}; ///< The keys that occur more than once in one of the record's objects.
  RecordPositions positions =
      {}; ///< The line and column of each nested value. May be empty unless RecordFormats::needPositions is set.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RECORD_H
