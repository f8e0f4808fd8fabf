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

/// The columns that the options and the model ask for.
struct CsvColumns {
  std::vector<std::vector<std::string>> actions; ///< A header is a row with all names of one of these lists.
  std::set<std::string> read;                    ///< The header may spell these loosely, and has each at most once.
  std::set<std::string> ofHistories;             ///< These are read instead if no column is called `action`.
  std::set<std::string> lists = {"values"};      ///< Commas in their cells separate values.
  std::set<std::string> keys;                    ///< Those that name sessions.
  std::map<std::string, std::set<std::string>> variables; ///< Those of the model, by their names in lower case.
  std::function<bool(llvm::StringRef)> isAction;          ///< Whether a cell names an action of the model.
};

/// Whether a line begins with an object of JSON or EDN.
bool beginsLikeObject(llvm::StringRef line);
/// Splits a line at the delimiter that gives the most cells.
std::vector<std::string> likelyCells(llvm::StringRef line);

/// Reads CSV as spreadsheets save it. The header names the fields, and an empty cell is a field that is missing.
class CsvReader {
public:
  /// Seeks a header and its delimiter, and drops nothing. There is none if one of the first rows begins like an object,
  /// because the text is then a log of objects with other lines between them. It waits for the rows that it needs, so
  /// the answer does not depend on the pauses of a pipe.
  static std::optional<CsvReader> recognize(LogInput &input, const CsvColumns &columns, bool skipsOthers);

  /// Reads one row. It has no record if it is empty or a header.
  std::optional<Record> next();

  size_t firstRow = 0; ///< The position behind the header, in the text as recognize() has found it.

private:
  struct Column {
    std::string name;
    std::string outer = {}, inner = {};    ///< A column such as `state.count` is a field of the object `state`.
    std::vector<std::string> aliases = {}; ///< The options also ask for it in these spellings.
    bool isList = false, isKey = false;
    std::optional<size_t> decimals = {}; ///< How many the last integer in a key has had.
  };

  CsvReader(LogInput &text, const CsvColumns &asked, char between, size_t rowsAbove, const CsvRow &top);

  bool hasAction(const CsvRow &row) const;
  bool repeatsHeader(const CsvRow &row) const;
  bool hasObjectsBelow(bool skipsOthers) const;
  void blame(Record &record, const CsvRow &row, size_t cell, std::string mistake) const;
  void readTitle(const CsvRow &row, Record &record) const;
  void readHeader(const CsvRow &row, Record &record);
  void findInnerFields(const CsvRow &row, Record &record, const llvm::StringSet<> &names);
  void compareDecimals(const CsvRow &row, Record &record);
  void readCells(const CsvRow &row, Record &record) const;

  LogInput &input;
  const CsvColumns &wanted;
  char delimiter;
  size_t rowsAboveHeader;
  std::vector<std::string> header;
  std::vector<size_t> actionCells; ///< The positions of the columns that the action may be read from.
  std::vector<Column> columns;     ///< There are none until the header has been passed.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_CSV_H
