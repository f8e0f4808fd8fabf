//===- Csv.cpp - Records from the rows of a table -------------------------===//

#include "Csv.h"

#include "JsonValues.h"
#include "LinePattern.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

static constexpr StringRef Delimiters = ",;\t|";
static constexpr size_t LookAhead = 256 << 10;

/// Splits the row at `position` without consuming it. Reads further lines only while a quote is open, and only up to
/// `limit`, so that a pipe can be validated row by row.
static CsvRow peekRow(LogInput &input, size_t position, char delimiter, size_t limit = SIZE_MAX) {
  size_t end = input.endOfLine(position);
  CsvRow row = splitRow(input.text().slice(position, end), delimiter);
  while (row.syntaxError == CsvRow::SyntaxError::OpenQuote && end < limit && input.has(end)) {
    size_t begin = end;
    end = input.endOfLine(begin);
    // Quotes within a cell come in pairs, so only a line with an odd number of quotes can close the cell.
    if (input.text().slice(begin, end).count('"') % 2 != 0 || !input.has(end))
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

std::vector<std::string> likelyCells(StringRef line) {
  std::vector<std::string> most;
  for (char delimiter : Delimiters)
    if (CsvRow row = splitRow(line, delimiter); row.cells.size() > most.size())
      most = std::move(row.cells);
  return most;
}

static bool isHeader(const CsvRow &row, const CsvColumns &columns) {
  auto hasColumn = [&](StringRef name) {
    return any_of(row.cells,
                  [&](StringRef cell) { return !cell.empty() && normalizedName(cell) == normalizedName(name); });
  };
  return row.syntaxError == CsvRow::SyntaxError::None &&
         any_of(columns.actions, [&](ArrayRef<std::string> needed) { return all_of(needed, hasColumn); });
}

CsvReader::CsvReader(LogInput &text, const CsvColumns &asked, char between, size_t rowsAbove, const CsvRow &top)
    : input(text), wantedColumns(asked), delimiter(between), titleRowsLeft(rowsAbove), header(top.cells) {
  StringSet<> names;
  for (ArrayRef<std::string> needed : wantedColumns.actions)
    for (StringRef name : needed)
      names.insert(normalizedName(name));
  for (auto [number, cell] : enumerate(header))
    if (names.contains(normalizedName(cell)))
      actionCells.push_back(number);
}

bool CsvReader::hasAction(const CsvRow &row) const {
  return any_of(actionCells,
                [&](size_t cell) { return cell < row.cells.size() && wantedColumns.isAction(row.cells[cell]); });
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
  constexpr size_t EnoughEvents = 10;
  for (size_t events = 0, position = firstRow; events < EnoughEvents && position < LookAhead && input.has(position);) {
    if (beginsLikeObject(peekLine(input, position)))
      return true;
    CsvRow row = peekRow(input, position, delimiter, LookAhead);
    if (!row.isEmpty() && !skipsNonRecords && input.text()[position] != ';')
      return false;
    events += hasAction(row);
    position += row.length;
  }
  return false;
}

/// Tries all delimiters on one row before reading the next, so that a wrong delimiter does not block on rows after the
/// header.
std::optional<CsvReader> CsvReader::recognize(LogInput &input, const CsvColumns &columns, bool skipsNonRecords) {
  constexpr size_t LongestTitle = 20;
  std::optional<char> declared = declaredDelimiter(peekLine(input, 0));
  std::string delimiters = declared ? std::string(1, *declared) : Delimiters.str();
  std::vector<size_t> positions(delimiters.size());
  for (size_t rowsAbove = 0; rowsAbove <= LongestTitle; ++rowsAbove) {
    std::optional<CsvReader> best;
    for (auto [delimiter, position] : zip(delimiters, positions)) {
      if (beginsLikeObject(peekLine(input, position)))
        return std::nullopt;
      CsvRow row = peekRow(input, position, delimiter, LookAhead);
      position += row.length;
      if (isHeader(row, columns) && (!best || row.cells.size() > best->header.size())) {
        best.emplace(CsvReader(input, columns, delimiter, rowsAbove, row));
        best->firstRow = position;
      }
    }
    if (best)
      return best->hasObjectsBelow(skipsNonRecords) ? std::nullopt : best;
  }
  return std::nullopt;
}

void CsvReader::readTitle(const CsvRow &row, Record &record) const {
  record.isFatal = row.cells.size() == header.size() && hasAction(row);
  record.isTitle = !record.isFatal;
  if (record.isFatal)
    reportAtCell(record, row, 0, "this row has an event, but stands above the header; move the header to the top");
}

static bool mayHaveInnerFields(StringRef name) {
  return is_contained({"state", "values", "result", "clock"}, name);
}

/// Returns the name of the field for a header cell such as `Action`, `Job ID` or `State.Count`. An exact match takes
/// precedence over one that ignores case and separators.
static std::string fieldOfColumn(const std::string &cell, const StringSet<> &header, const CsvColumns &columns) {
  if (cell.empty() || columns.read.contains(cell))
    return cell;
  std::string loose = normalizedName(cell);
  bool isHistory = none_of(header.keys(), [](StringRef name) { return normalizedName(name) == "action"; });
  for (const std::string &name : concat<const std::string>(columns.read, columns.historyFields))
    if (normalizedName(name) == loose && !header.contains(name) && (isHistory || columns.read.contains(name)))
      return name;
  auto [first, inner] = StringRef(cell).split('.');
  std::string outer = first.lower();
  if (inner.empty() || !mayHaveInnerFields(outer) || !columns.read.contains(outer))
    return cell;
  auto alike = columns.variables.find(inner.lower());
  bool isVariable = outer == "state" && alike != columns.variables.end() && alike->second.size() == 1;
  return outer + "." + (isVariable ? *alike->second.begin() : inner.str());
}

void CsvReader::readHeader(const CsvRow &row, Record &record) {
  header = row.cells;
  columns.clear();
  StringSet<> cells, names;
  for (StringRef cell : header)
    cells.insert(cell);
  for (auto [number, cell] : enumerate(header)) {
    std::string name = fieldOfColumn(cell, cells, wantedColumns);
    StringRef outer = StringRef(name).split('.').first;
    bool isTaken = !names.insert(name).second && name != "values";
    if (isTaken && (wantedColumns.read.contains(name) ||
                    (mayHaveInnerFields(outer) && wantedColumns.read.contains(outer.str())))) {
      record.isFatal = true;
      return reportAtCell(record, row, number,
                          "two columns are named '" + name + "'; rename the one that is not meant");
    }
    if (name.empty() || isTaken)
      name = "column " + std::to_string(number + 1);
    columns.push_back({.name = name,
                       .isList = wantedColumns.lists.contains(name),
                       .isSessionKey = wantedColumns.keys.contains(name)});
  }
  for (const std::string &name : wantedColumns.read) {
    auto alike =
        find_if(columns, [&](const Column &column) { return normalizedName(column.name) == normalizedName(name); });
    // The action column often has a title such as `State` or `Result`. Do not also read it as the field `state` or `result`.
    if (alike == columns.end() || is_contained(wantedColumns.actions, std::vector{alike->name}))
      continue;
    if (names.insert(name).second)
      alike->aliases.push_back(name);
  }
  findInnerFields(row, record, names);
}

void CsvReader::findInnerFields(const CsvRow &row, Record &record, const StringSet<> &names) {
  for (auto [number, column] : enumerate(columns)) {
    auto [outer, inner] = StringRef(column.name).split('.');
    if (inner.empty() || !mayHaveInnerFields(outer))
      continue;
    if (!names.contains(outer)) {
      column.outer = outer;
      column.inner = inner;
    } else if (wantedColumns.read.contains(outer.str()) && !wantedColumns.read.contains(column.name)) {
      record.isFatal = true;
      return reportAtCell(record, row, number,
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

void CsvReader::compareDecimals(const CsvRow &row, Record &record) {
  for (auto [column, cell] : zip(columns, row.cells))
    if (std::optional<size_t> decimals = column.isSessionKey ? decimalsOfInteger(cell) : std::nullopt)
      record.hasOtherDecimals |= std::exchange(column.decimals, decimals).value_or(*decimals) != *decimals;
}

/// Inserts null for each empty cell among the columns `values.0`, `values.1`, ... that precedes a filled one.
static void fillGaps(json::Object &values, size_t width) {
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
      return reportAtCell(record, row, extra,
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
      if (column.outer.empty())
        fields[column.name] = std::move(value);
      else
        (*fields.try_emplace(column.outer, json::Object()).first->second.getAsObject())[column.inner] =
            std::move(value);
    }
  }
  if (filled != 0)
    fields["values"] = json::Array(make_range(values.begin(), values.begin() + filled));
  else if (json::Object *numbered = fields.getObject("values"); numbered && countColumns("values.0") != 0)
    fillGaps(*numbered, columns.size());
  record.value = std::move(fields);
  record.repeatedKeys = std::move(parts.repeatedKeys);
}

void CsvReader::reportAtCell(Record &record, const CsvRow &row, size_t cell, std::string syntaxError) const {
  StringRef before = input.text().take_front(row.offsets[cell]);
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
    readTitle(row, record);
  } else if (columns.empty() || repeatsHeader(row)) {
    readHeader(row, record);
    hasRecord = record.isFatal;
  } else if (row.syntaxError != CsvRow::SyntaxError::None) {
    reportAtCell(record, row, row.cells.size() - 1,
                 row.syntaxError == CsvRow::SyntaxError::OpenQuote
                     ? "the quote of this cell is not closed"
                     : "text follows the closing quote of this cell; a quote within a cell is written twice");
  } else if (hasRecord) {
    compareDecimals(row, record);
    readCells(row, record);
  }
  input.drop(row.length);
  return hasRecord ? std::optional(std::move(record)) : std::nullopt;
}

} // namespace tenon::logs
