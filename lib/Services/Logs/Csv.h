//===- Csv.h - Records from the rows of a table ---------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_CSV_H
#define TENON_LIB_SERVICES_LOGS_CSV_H

#include "CsvRows.h"
#include "LogInput.h"
#include "Record.h"

#include <set>

namespace tenon::logs {

/// The columns that the options and the model ask for.
struct CsvColumns {
  std::vector<std::vector<std::string>> actions; ///< A header is a row with all names of one of these lists.
  std::set<std::string> read;                    ///< The header may spell these loosely, and has each at most once.
};

/// Reads CSV as spreadsheets save it. The header names the fields, and an empty cell is a field that is missing.
class CsvReader {
public:
  /// Seeks a header and its delimiter in the text that has arrived, and drops nothing. There is none if a row begins
  /// like an object of JSON or EDN, because the text is then a log of such objects with other lines between them.
  static std::optional<CsvReader> recognize(LogInput &input, const CsvColumns &columns, bool mayHaveTitle);

  /// Reads one row. It has no record if it is empty or a header.
  std::optional<Record> next();

private:
  CsvReader(LogInput &text, const CsvColumns &wanted, char between, size_t rowsAbove)
      : input(text), columns(wanted), delimiter(between), rowsAboveHeader(rowsAbove) {}

  CsvRow peekRow();
  void blame(Record &record, const CsvRow &row, size_t cell, std::string mistake) const;
  void readHeader(const CsvRow &row, Record &record);
  void readCells(const CsvRow &row, Record &record) const;

  LogInput &input;
  const CsvColumns &columns;
  char delimiter;
  size_t rowsAboveHeader;
  std::vector<std::string> header, names; ///< The cells of the header, and the fields that they stand for.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_CSV_H
