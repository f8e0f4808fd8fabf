//===- Record.h - One entry of a log, in any format -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RECORD_H
#define TENON_LIB_SERVICES_LOGS_RECORD_H

#include "RecordPositions.h"

#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// One object of a log, or a line that holds none.
struct Record {
  llvm::json::Value value = nullptr;
  std::string syntaxError;        ///< The syntax error, or empty for a valid object.
  uint64_t line = 0, column = 0;  ///< Where the object begins, or where the mistake is.
  std::string skippedText = {};   ///< The text of a comment, or of a line that is not a record or has color codes.
  bool isMalformedRecord = false; ///< True if the record has a mistake, but begins like an object or is a CSV row.
  bool isCutOff = false;          ///< True if the only mistake is that the log ends inside the record.
  bool isFatal = false;           ///< True if the mistake prevents reading the later records.
  bool isComment = false; ///< True for an EDN comment in a log of another format, where it may not be meant as one.
  bool isTitle = false;   ///< True for a line above a CSV header.
  bool hasTooFewCells = false; ///< True for a CSV row that ends before the header's last named column.
  /// True if the row's session key has other decimals than an earlier one, as `1.0` after `1`.
  bool hasOtherDecimals = false;
  bool isTailOfMatch = false; ///< True for a line of which the previous record's match covered only leading blanks.
  llvm::SmallVector<std::string, 0> unmatchedTexts =
      {};                                     ///< The text of the record's lines that its pattern did not match.
  std::vector<std::string> repeatedKeys = {}; ///< The keys that occur more than once in one of the record's objects.
  RecordPositions positions = {};             ///< May be empty unless RecordFormats::needPositions is set.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RECORD_H
