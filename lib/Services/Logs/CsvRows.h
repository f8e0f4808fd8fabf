//===- CsvRows.h - The cells in a row of CSV ------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_CSVROWS_H
#define TENON_LIB_SERVICES_LOGS_CSVROWS_H

#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon::logs {

struct CsvRow {
  enum class SyntaxError { None, UnclosedQuote, TextAfterQuote };

  std::vector<std::string> cells;  ///< The text of each cell. Leading and trailing blanks are kept only inside quotes.
  std::vector<size_t> cellOffsets; ///< Where each cell begins in the text.
  size_t length = 0;               ///< The row's length, including the line end.
  SyntaxError syntaxError =
      SyntaxError::None; ///< A syntax error in the last cell. The row then ends with that cell's first line.

  bool isEmpty() const;
};

/// Splits the first row of `text` according to RFC 4180. A line may also end in CR or LF alone, and a quote within an
/// unquoted cell is an ordinary character. Takes linear time.
///
/// libcsv is unsuitable: its strict mode refuses JSON in an unquoted cell, and in its lenient mode a stray quote as in
/// `"a"b` swallows the rows below.
CsvRow splitRow(llvm::StringRef text, char delimiter);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_CSVROWS_H
