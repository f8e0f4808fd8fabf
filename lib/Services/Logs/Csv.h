//===- Csv.h - Records from the rows of a table ---------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_CSV_H
#define TENON_LIB_SERVICES_LOGS_CSV_H

#include "CsvRows.h"
#include "LogInput.h"
#include "Record.h"

#include "llvm/ADT/StringSet.h"

#include <functional>
#include <map>
#include <set>

namespace tenon::logs {

/// The CSV columns that the command-line options and the model refer to.
struct CsvColumnOptions {
  std::vector<std::vector<std::string>>
      actionColumnSets; ///< A row is a header if it has all names of one of these lists.
  /// The names of the columns to read. The header may spell them with other case or separators, but not repeat them.
  std::set<std::string> columnsToRead;
  std::set<std::string>
      jepsenColumns; ///< The columns of a Jepsen history. They are read if the header has no column `action`.
  std::set<std::string> listColumns = {"values"}; ///< The columns whose cells are comma-separated lists.
  std::set<std::string> sessionKeyColumns;        ///< The columns whose values identify a session (`--by`).
  std::map<std::string, std::set<std::string>> variablesByLowerName; ///< The model's variables, by lowercase name.
  std::function<bool(llvm::StringRef)> isAction; ///< Returns true if a cell names an action of the model.
};

/// Returns true if the line begins with a JSON or EDN object.
bool beginsLikeObject(llvm::StringRef line);
/// Splits a line at the delimiter that gives the most cells.
std::vector<std::string> splitAtBestDelimiter(llvm::StringRef line);

/// Reads CSV as spreadsheets save it. The header names the fields, and an empty cell counts as a missing field.
class CsvReader {
public:
  /// Looks for a CSV header and its delimiter, without consuming input. Returns nullopt if one of the first rows begins
  /// like a JSON or EDN object, because the log then consists of such objects with other lines between them. Blocks
  /// until enough rows have arrived, so the result does not depend on the timing of a pipe.
  static std::optional<CsvReader> detect(LogInput &input, const CsvColumnOptions &columns, bool skipsNonRecords);

  /// Reads one row. Returns nullopt for an empty row or a header.
  std::optional<Record> next();

  size_t firstRowOffset =
      0; ///< The offset of the first row after the header, in the input text at the time of detect().

private:
  struct Column {
    std::string name;
    std::string parentField = {},
                nestedField = {};          ///< A column such as `state.count` is a field of the object `state`.
    std::vector<std::string> aliases = {}; ///< Other spellings of the column's name that the options use.
    bool isList = false, isSessionKey = false;
    std::optional<size_t> lastDecimalCount =
        {}; ///< For a session key column, the number of decimal places of its most recent integer: 1 for `7.0`.
  };

  CsvReader(LogInput &text, const CsvColumnOptions &asked, char between, size_t rowsAbove, const CsvRow &top);

  bool hasAction(const CsvRow &row) const;
  bool repeatsHeader(const CsvRow &row) const;
  bool hasObjectsBelow(bool skipsNonRecords) const;
  void setErrorAtCell(Record &record, const CsvRow &row, size_t cell, std::string syntaxError) const;
  void readRowAboveHeader(const CsvRow &row, Record &record) const;
  void readHeader(const CsvRow &row, Record &record);
  void findNestedFieldColumns(const CsvRow &row, Record &record, const llvm::StringSet<> &names);
  void checkSessionKeyDecimals(const CsvRow &row, Record &record);
  void readCells(const CsvRow &row, Record &record) const;

  LogInput &input;
  const CsvColumnOptions &columnOptions;
  char delimiter;
  size_t titleRowsLeft;
  std::vector<std::string> header;
  std::vector<size_t> actionColumnIndices; ///< The indices of the columns that the action may be read from.
  std::vector<Column> columns;             ///< Empty until the header has been read.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_CSV_H
