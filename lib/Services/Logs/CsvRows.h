//===- CsvRows.h - The cells in a row of CSV ------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_CSVROWS_H
#define TENON_LIB_SERVICES_LOGS_CSVROWS_H

#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon::logs {

struct CsvRow {
  enum class Mistake { None, OpenQuote, TextBehindQuote };

  std::vector<std::string> cells;  ///< Only blanks within quotes belong to a cell.
  std::vector<size_t> offsets;     ///< Where each cell begins in the text.
  size_t length = 0;               ///< It includes the end of the line.
  Mistake mistake = Mistake::None; ///< It lies in the last of the cells, and the row ends with that cell's first line.

  bool isEmpty() const;
};

/// Splits the row that a text begins with, as RFC 4180 says. A line may also end in CR or LF alone, and a quote within
/// an unquoted cell stands for itself. The time is linear.
///
/// libcsv cannot do this. Its strict mode refuses JSON in an unquoted cell, and in its other mode a stray quote as in
/// `"a"b` swallows the rows below.
CsvRow splitRow(llvm::StringRef text, char delimiter);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_CSVROWS_H
