//===- Csv.cpp - Records from the rows of a table -------------------------===//

#include "Csv.h"

#include "JsonValues.h"
#include "LinePattern.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

static constexpr StringRef Delimiters = ",;\t|";

/// Splits the row at `position` without consuming it. Reads further lines only while a quote is open, and only up to
/// `limit`, so that a pipe can be validated row by row.
static CsvRow peekRow(LogInput &input, size_t position, char delimiter, size_t limit = SIZE_MAX) {
  size_t end = input.endOfLine(position);
  CsvRow row = splitRow(input.text().slice(position, end), delimiter);
  while (row.syntaxError == CsvRow::SyntaxError::UnclosedQuote && end < limit && input.readThrough(end)) {
    size_t begin = end;
    end = input.endOfLine(begin);
    // Quotes within a cell come in pairs, so only a line with an odd number of quotes can close the cell.
    if (input.text().slice(begin, end).count('"') % 2 != 0 || !input.readThrough(end))
      row = splitRow(input.text().slice(position, end), delimiter);
  }
  return row;
}

static StringRef peekLine(LogInput &input, size_t position) {
  size_t end = input.endOfLine(position);
  return input.text().slice(position, end);
}

//===----------------------------------------------------------------------===//
// The header
//===----------------------------------------------------------------------===//

/// Returns the delimiter that a first line such as `sep=;` declares, as in Excel.
static std::optional<char> declaredDelimiter(StringRef text) {
  text.consume_front("\"");
  if (!text.consume_front_insensitive("sep=") || text.empty() || StringRef("\"\r\n").contains(text.front()))
    return std::nullopt;
  return text.front();
}

bool beginsLikeObject(StringRef line) {
  line = line.ltrim(" \t,[(\x1e");
  if (line.consume_front("#"))
    line = line.drop_while([](char c) { return isAlnum(c) || StringRef("./-_").contains(c); }).ltrim(' ');
  return line.consume_front("{") && (line.ltrim().empty() || line.ltrim().find_first_of("\":;}") == 0);
}

std::vector<std::string> splitAtBestDelimiter(StringRef line) {
  std::vector<std::string> most;
  for (char delimiter : Delimiters)
    if (CsvRow row = splitRow(line, delimiter); row.cells.size() > most.size())
      most = std::move(row.cells);
  return most;
}

static bool isHeader(const CsvRow &row, const CsvColumnOptions &columns) {
  auto hasColumn = [&](StringRef name) {
    return any_of(row.cells,
                  [&](StringRef cell) { return !cell.empty() && normalizedName(cell) == normalizedName(name); });
  };
  return row.syntaxError == CsvRow::SyntaxError::None &&
         any_of(columns.actionColumnSets, [&](ArrayRef<std::string> needed) { return all_of(needed, hasColumn); });
}

CsvReader::CsvReader(LogInput &text, const CsvColumnOptions &asked, char between, size_t rowsAbove, const CsvRow &top)
    : input(text), columnOptions(asked), delimiter(between), titleRowsLeft(rowsAbove), header(top.cells) {
  StringSet<> names;
  for (ArrayRef<std::string> needed : columnOptions.actionColumnSets)
    for (StringRef name : needed)
      names.insert(normalizedName(name));
  for (auto [number, cell] : enumerate(header))
    if (names.contains(normalizedName(cell)))
      actionColumnIndices.push_back(number);
}

bool CsvReader::hasAction(const CsvRow &row) const {
  return any_of(actionColumnIndices,
                [&](size_t cell) { return cell < row.cells.size() && columnOptions.isAction(row.cells[cell]); });
}

/// Returns true if the row has the header's cells in any order, as happens in concatenated files.
bool CsvReader::repeatsHeader(const CsvRow &row) const {
  return header.size() > 1 && std::ranges::is_permutation(row.cells, header, [](StringRef cell, StringRef name) {
           return cell.equals_insensitive(name);
         });
}

/// Returns true if a line below the header begins like a JSON or EDN object. The scan stops at the first row that would
/// be an error in a log of objects. It continues past rows that such a log would skip, such as EDN comments, until
/// tuning::CsvEventsToConfirmFormat of them have named an action.
bool CsvReader::hasObjectsBelow(bool skipsNonRecords) const {
  for (size_t events = 0, position = firstRowOffset; events < tuning::CsvEventsToConfirmFormat &&
                                                     position < tuning::CsvDetectionBytes &&
                                                     input.readThrough(position);) {
    if (beginsLikeObject(peekLine(input, position)))
      return true;
    CsvRow row = peekRow(input, position, delimiter, tuning::CsvDetectionBytes);
    if (!row.isEmpty() && !skipsNonRecords && input.text()[position] != ';')
      return false;
    events += hasAction(row);
    position += row.length;
  }
  return false;
}

/// Tries all delimiters on one row before reading the next, so that a wrong delimiter does not block on rows after the
/// header.
std::optional<CsvReader> CsvReader::detect(LogInput &input, const CsvColumnOptions &columns, bool skipsNonRecords) {
  std::optional<char> declared = declaredDelimiter(peekLine(input, 0));
  std::string delimiters = declared ? std::string(1, *declared) : Delimiters.str();
  std::vector<size_t> positions(delimiters.size());
  for (size_t rowsAbove = 0; rowsAbove <= tuning::MaxRowsAboveCsvHeader; ++rowsAbove) {
    std::optional<CsvReader> best;
    for (auto [delimiter, position] : zip(delimiters, positions)) {
      if (beginsLikeObject(peekLine(input, position)))
        return std::nullopt;
      CsvRow row = peekRow(input, position, delimiter, tuning::CsvDetectionBytes);
      position += row.length;
      if (isHeader(row, columns) && (!best || row.cells.size() > best->header.size())) {
        best.emplace(CsvReader(input, columns, delimiter, rowsAbove, row));
        best->firstRowOffset = position;
      }
    }
    if (best)
      return best->hasObjectsBelow(skipsNonRecords) ? std::nullopt : best;
  }
  return std::nullopt;
}

void CsvReader::readRowAboveHeader(const CsvRow &row, Record &record) const {
  record.isFatal = row.cells.size() == header.size() && hasAction(row);
  record.isAboveCsvHeader = !record.isFatal;
  if (record.isFatal)
    setErrorAtCell(record, row, 0, "this row has an event, but stands above the header; move the header to the top");
}

static bool mayHaveNestedFields(StringRef name) {
  return is_contained({"state", "values", "result", "clock"}, name);
}

/// Returns the name of the field for a header cell such as `Action`, `Job ID` or `State.Count`. An exact match takes
/// precedence over one that ignores case and separators.
static std::string fieldOfColumn(const std::string &cell, const StringSet<> &header, const CsvColumnOptions &columns) {
  if (cell.empty() || columns.columnsToRead.contains(cell))
    return cell;
  std::string loose = normalizedName(cell);
  bool isHistory = none_of(header.keys(), [](StringRef name) { return normalizedName(name) == "action"; });
  for (const std::string &name : concat<const std::string>(columns.columnsToRead, columns.jepsenColumns))
    if (normalizedName(name) == loose && !header.contains(name) && (isHistory || columns.columnsToRead.contains(name)))
      return name;
  auto [first, inner] = StringRef(cell).split('.');
  std::string outer = first.lower();
  if (inner.empty() || !mayHaveNestedFields(outer) || !columns.columnsToRead.contains(outer))
    return cell;
  auto alike = columns.variablesByLowerName.find(inner.lower());
  bool isVariable = outer == "state" && alike != columns.variablesByLowerName.end() && alike->second.size() == 1;
  return outer + "." + (isVariable ? *alike->second.begin() : inner.str());
}

void CsvReader::readHeader(const CsvRow &row, Record &record) {
  header = row.cells;
  columns.clear();
  StringSet<> cells, names;
  for (StringRef cell : header)
    cells.insert(cell);
  for (auto [number, cell] : enumerate(header)) {
    std::string name = fieldOfColumn(cell, cells, columnOptions);
    StringRef outer = StringRef(name).split('.').first;
    bool isTaken = !names.insert(name).second && name != "values";
    if (isTaken && (columnOptions.columnsToRead.contains(name) ||
                    (mayHaveNestedFields(outer) && columnOptions.columnsToRead.contains(outer.str())))) {
      record.isFatal = true;
      return setErrorAtCell(record, row, number,
                            "two columns are named '" + name + "'; rename the one that is not meant");
    }
    if (name.empty() || isTaken)
      name = "column " + std::to_string(number + 1);
    columns.push_back({.name = name,
                       .isList = columnOptions.listColumns.contains(name),
                       .isSessionKey = columnOptions.sessionKeyColumns.contains(name)});
  }
  for (const std::string &name : columnOptions.columnsToRead) {
    auto alike =
        find_if(columns, [&](const Column &column) { return normalizedName(column.name) == normalizedName(name); });
    // The action column often has a title such as `State` or `Result`. Do not also read it as the field `state` or
    // `result`.
    if (alike == columns.end() || is_contained(columnOptions.actionColumnSets, std::vector{alike->name}))
      continue;
    if (names.insert(name).second)
      alike->aliases.push_back(name);
  }
  findNestedFieldColumns(row, record, names);
}

void CsvReader::findNestedFieldColumns(const CsvRow &row, Record &record, const StringSet<> &names) {
  for (auto [number, column] : enumerate(columns)) {
    auto [outer, inner] = StringRef(column.name).split('.');
    if (inner.empty() || !mayHaveNestedFields(outer))
      continue;
    if (!names.contains(outer)) {
      column.parentField = outer;
      column.nestedField = inner;
    } else if (columnOptions.columnsToRead.contains(outer.str()) &&
               !columnOptions.columnsToRead.contains(column.name)) {
      record.isFatal = true;
      return setErrorAtCell(record, row, number,
                            "the column '" + column.name + "' is a part of the column '" + outer.str() +
                                "'; rename the one that is not meant");
    }
  }
}

//===----------------------------------------------------------------------===//
// The rows
//===----------------------------------------------------------------------===//

/// Returns the number of zeros after the decimal point if the cell is an integer, such as `7`, `7.0` or `7.00`.
/// Spreadsheets often write these in a column with gaps. `7.000` may mean 7000, so it is not taken as an integer.
static std::optional<size_t> decimalsOfInteger(StringRef cell) {
  auto [whole, decimals] = cell.split('.');
  int64_t number = 0;
  bool isInteger = (whole == cell || decimals == "0" || decimals == "00") && to_integer(whole, number, 10);
  return isInteger ? std::optional(decimals.size()) : std::nullopt;
}

static json::Value valueOfCell(StringRef cell, CellParser &parts) {
  if (cell == "NULL")
    return nullptr;
  return parts.valueOf(cell.contains('.') && decimalsOfInteger(cell) ? cell.split('.').first : cell, "[{");
}

void CsvReader::checkSessionKeyDecimals(const CsvRow &row, Record &record) {
  for (auto [column, cell] : zip(columns, row.cells))
    if (std::optional<size_t> decimals = column.isSessionKey ? decimalsOfInteger(cell) : std::nullopt)
      record.hasInconsistentKeyDecimals |=
          std::exchange(column.lastDecimalCount, decimals).value_or(*decimals) != *decimals;
}

/// Inserts null for each empty cell among the columns `values.0`, `values.1`, ... that precedes a filled one.
static void fillMissingIndicesWithNull(json::Object &values, size_t width) {
  size_t last = 0;
  for (const auto &member : values)
    if (size_t index = 0; to_integer(member.first, index, 10) && index < width)
      last = std::max(last, index);
  for (size_t index = 0; index < last; ++index)
    values.try_emplace(std::to_string(index), nullptr);
}

void CsvReader::readCells(const CsvRow &row, Record &record) const {
  for (size_t extra = columns.size(); extra < row.cells.size(); ++extra)
    if (!row.cells[extra].empty())
      return setErrorAtCell(record, row, extra,
                            "this cell has no column, since the header has " + std::to_string(columns.size()) +
                                "; a cell with the delimiter in it needs quotes");
  record.hasTooFewCells = any_of(ArrayRef(header).drop_front(std::min(row.cells.size(), header.size())),
                                 [](StringRef cell) { return !cell.empty(); });
  json::Object fields;
  json::Array values; // Several columns named `values` form one list, in which an empty cell keeps its position.
  size_t filled = 0;
  CellParser parts;
  auto countColumns = [&](StringRef name) {
    return count_if(columns, [&](const Column &column) { return column.name == name; });
  };
  bool hasSeveralValues = countColumns("values") > 1;
  for (auto [column, cell] : zip(columns, row.cells)) {
    if (column.name == "values" && hasSeveralValues) {
      values.push_back(valueOfCell(cell, parts));
      filled = cell.empty() ? filled : values.size();
    } else if (!cell.empty()) {
      json::Value value =
          column.isList && StringRef(cell).contains(',') ? parts.valuesOfList(cell) : valueOfCell(cell, parts);
      for (const std::string &alias : column.aliases)
        fields[alias] = value;
      if (column.parentField.empty())
        fields[column.name] = std::move(value);
      else
        (*fields.try_emplace(column.parentField, json::Object()).first->second.getAsObject())[column.nestedField] =
            std::move(value);
    }
  }
  if (filled != 0)
    fields["values"] = json::Array(make_range(values.begin(), values.begin() + filled));
  else if (json::Object *numbered = fields.getObject("values"); numbered && countColumns("values.0") != 0)
    fillMissingIndicesWithNull(*numbered, columns.size());
  record.value = std::move(fields);
  record.repeatedKeys = std::move(parts.repeatedKeys);
}

void CsvReader::setErrorAtCell(Record &record, const CsvRow &row, size_t cell, std::string syntaxError) const {
  StringRef before = input.text().take_front(row.cellOffsets[cell]);
  record.line += before.count('\n');
  record.column = before.contains('\n') ? before.size() - before.rfind('\n') : record.column + before.size();
  record.syntaxError = std::move(syntaxError);
  record.isMalformedRecord = true;
}

std::optional<Record> CsvReader::next() {
  CsvRow row = peekRow(input, 0, delimiter);
  Record record{nullptr, "", input.line, input.column};
  StringRef text = input.text().take_front(row.length).rtrim("\r\n").trim('"');
  bool hasRecord = !row.isEmpty() && !text.equals_insensitive(std::string("sep=") + delimiter);
  if (titleRowsLeft != 0) {
    --titleRowsLeft;
    readRowAboveHeader(row, record);
  } else if (columns.empty() || repeatsHeader(row)) {
    readHeader(row, record);
    hasRecord = record.isFatal;
  } else if (row.syntaxError != CsvRow::SyntaxError::None) {
    setErrorAtCell(record, row, row.cells.size() - 1,
                   row.syntaxError == CsvRow::SyntaxError::UnclosedQuote
                       ? "the quote of this cell is not closed"
                       : "text follows the closing quote of this cell; a quote within a cell is written twice");
  } else if (hasRecord) {
    checkSessionKeyDecimals(row, record);
    readCells(row, record);
  }
  input.consume(row.length);
  return hasRecord ? std::optional(std::move(record)) : std::nullopt;
}

} // namespace tenon::logs
