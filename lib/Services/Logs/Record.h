//===- Record.h - One entry of a log, in any format -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RECORD_H
#define TENON_LIB_SERVICES_LOGS_RECORD_H

#include "Outline.h"

#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// An object of a log, or a line that has none.
struct Record {
  llvm::json::Value value = nullptr;
  std::string mistake;           ///< It is empty for an object.
  uint64_t line = 0, column = 0; ///< Where the object begins, or where the mistake is.
  std::string skipped = {};      ///< The text of a line that is no record or has colors, or of a comment.
  bool isBroken = false;         ///< It has a mistake, but begins like an object or is a row.
  bool isCutOff = false;         ///< Its only mistake is that the log ends within it.
  bool isFatal = false;          ///< Its mistake keeps the records behind it from being read.
  bool isComment = false;        ///< It is a comment of EDN in a log of another form, so it may not be meant as one.
  bool isTitle = false;          ///< It stands above the header of a table.
  bool isShort = false;          ///< It is a row with fewer cells than the header.
  bool hasOtherDecimals = false; ///< It is a row whose key is an integer with other decimals than in an earlier row.
  bool isRest = false; ///< It is a line that the match of the last record has ended in, before any of its text.
  llvm::SmallVector<std::string, 0> uncovered = {}; ///< The text of its lines that its pattern has left unread.
  std::vector<std::string> repeatedKeys = {};       ///< Each stands more than once in one of its objects.
  Outline outline = {};                             ///< It may be empty unless it was asked for.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RECORD_H
