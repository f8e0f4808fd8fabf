//===- Csv.cpp - Records from the rows of a table -------------------------===//

#include "Csv.h"

#include "Edn.h"
#include "JsonValues.h"
#include "LinePattern.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

//===----------------------------------------------------------------------===//
// The header
//===----------------------------------------------------------------------===//

/// Excel takes the delimiter from a first line such as `sep=;`.
static std::optional<char> declaredDelimiter(StringRef text) {
  text.consume_front("\"");
  if (!text.consume_front_insensitive("sep=") || text.empty() || StringRef("\"\r\n").contains(text.front()))
    return std::nullopt;
  return text.front();
}

static bool beginsLikeObject(StringRef row) {
  row = row.ltrim(" \t,[(\x1e");
  if (row.consume_front("#"))
    row = row.drop_while([](char c) { return isAlnum(c) || StringRef("./-_").contains(c); }).ltrim(' ');
  return row.consume_front("{") && row.ltrim().find_first_of("\":;}") == 0;
}

static bool isHeader(const CsvRow &row, const CsvColumns &columns) {
  auto hasColumn = [&](StringRef name) {
    return any_of(row.cells, [&](StringRef cell) { return !cell.empty() && looseName(cell) == looseName(name); });
  };
  return row.mistake == CsvRow::Mistake::None &&
         any_of(columns.actions, [&](ArrayRef<std::string> needed) { return all_of(needed, hasColumn); });
}

namespace {
struct HeaderPlace {
  size_t rowsAbove = 0, width = 0;
};
} // namespace

static std::optional<HeaderPlace> findHeader(StringRef text, char delimiter, const CsvColumns &columns,
                                             size_t mostRowsAbove) {
  std::optional<HeaderPlace> header;
  for (size_t rows = 0; !text.empty() && (header || rows <= mostRowsAbove); ++rows) {
    if (beginsLikeObject(text))
      return std::nullopt;
    CsvRow row = splitRow(text, delimiter);
    if (!header && isHeader(row, columns))
      header = {rows, row.cells.size()};
    // The text may end within a quoted cell, whose lines are no rows.
    text = header && row.mistake == CsvRow::Mistake::OpenQuote ? "" : text.substr(row.length);
  }
  return header;
}

std::optional<CsvReader> CsvReader::recognize(LogInput &input, const CsvColumns &columns, bool mayHaveTitle) {
  constexpr size_t LongestTitle = 20;
  size_t firstLine = input.endOfLine(0);
  std::optional<char> declared = declaredDelimiter(input.text());
  if (declared)
    input.endOfLine(firstLine);
  size_t mostRowsAbove = mayHaveTitle ? LongestTitle : declared.has_value();
  std::optional<HeaderPlace> best;
  char chosen = 0;
  for (char delimiter : declared ? std::string(1, *declared) : ",;\t|")
    if (std::optional<HeaderPlace> header = findHeader(input.text(), delimiter, columns, mostRowsAbove))
      if (!best || header->width > best->width) {
        best = header;
        chosen = delimiter;
      }
  return best ? std::optional(CsvReader(input, columns, chosen, best->rowsAbove)) : std::nullopt;
}

/// People write `Action` or `Job ID` above a column. An exact name goes first.
static std::string fieldOfColumn(const std::string &cell, ArrayRef<std::string> header, const CsvColumns &columns) {
  if (!columns.read.contains(cell))
    for (const std::string &name : columns.read)
      if (looseName(name) == looseName(cell) && !is_contained(header, name))
        return name;
  return cell;
}

void CsvReader::readHeader(const CsvRow &row, Record &record) {
  header = row.cells;
  for (auto [number, cell] : enumerate(header)) {
    std::string name = cell.empty() ? "" : fieldOfColumn(cell, header, columns);
    bool isTaken = name != "values" && is_contained(names, name);
    if (isTaken && columns.read.contains(name)) {
      record.isFatal = true;
      return blame(record, row, number, "two columns are named '" + name + "'; rename the one that is not meant");
    }
    names.push_back(name.empty() || isTaken ? "column " + std::to_string(number + 1) : name);
  }
}

//===----------------------------------------------------------------------===//
// The rows
//===----------------------------------------------------------------------===//

/// Numbers stay strings, which count as numbers wherever the model has one.
static json::Value valueOfCell(StringRef cell) {
  if (cell.empty() || cell == "null" || cell == "NULL" || cell == "nil")
    return nullptr;
  if (cell.starts_with("[") || cell.starts_with("{"))
    for (auto *parse : {parseLine, parseEdn}) {
      size_t column = 0;
      if (std::optional<json::Value> value = expectedToOptional(parse(cell, column)))
        return std::move(*value);
    }
  // A column of integers with gaps is often saved with decimals. Three zeros may be thousands, so they stay.
  auto [whole, decimals] = cell.split('.');
  int64_t number = 0;
  return ((decimals == "0" || decimals == "00") && to_integer(whole, number, 10) ? whole : cell).str();
}

/// A column such as `state.count` is a field of the object `state`.
static void addCell(const std::string &name, json::Value value, ArrayRef<std::string> names, json::Object &fields) {
  auto [outer, inner] = StringRef(name).split('.');
  if (!inner.empty() && is_contained({"state", "values", "result", "clock"}, outer) && !is_contained(names, outer))
    fields.try_emplace(outer.str(), json::Object())
        .first->second.getAsObject()
        ->insert({inner.str(), std::move(value)});
  else
    fields[name] = std::move(value);
}

void CsvReader::readCells(const CsvRow &row, Record &record) const {
  for (size_t extra = names.size(); extra < row.cells.size(); ++extra)
    if (!row.cells[extra].empty())
      return blame(record, row, extra,
                   "this cell has no column, since the header has " + std::to_string(names.size()) +
                       "; a cell with the delimiter in it needs quotes");
  record.isShort = any_of(ArrayRef(header).drop_front(std::min(row.cells.size(), header.size())),
                          [](StringRef cell) { return !cell.empty(); });
  json::Object fields;
  json::Array values; // Several columns `values` are one list, in which an empty cell keeps its place.
  size_t filled = 0;
  bool hasSeveralValues = count(names, "values") > 1;
  for (auto [name, cell] : zip(names, row.cells)) {
    if (name == "values" && hasSeveralValues) {
      values.push_back(valueOfCell(cell));
      filled = cell.empty() ? filled : values.size();
    } else if (!cell.empty()) {
      bool isList = name == "values" && StringRef(cell).contains(',');
      addCell(name, isList ? valuesOfList(cell) : valueOfCell(cell), names, fields);
    }
  }
  if (filled != 0)
    fields["values"] = json::Array(make_range(values.begin(), values.begin() + filled));
  record.value = std::move(fields);
}

void CsvReader::blame(Record &record, const CsvRow &row, size_t cell, std::string mistake) const {
  StringRef before = input.text().take_front(row.offsets[cell]);
  record.line += before.count('\n');
  record.column = before.contains('\n') ? before.size() - before.rfind('\n') : record.column + before.size();
  record.mistake = std::move(mistake);
  record.isBroken = true;
}

/// It waits for further lines only while a quote is open, so a pipe is judged row by row.
CsvRow CsvReader::peekRow() {
  size_t end = input.endOfLine(0);
  CsvRow row = splitRow(input.text().take_front(end), delimiter);
  while (row.mistake == CsvRow::Mistake::OpenQuote && input.has(end)) {
    size_t begin = end;
    end = input.endOfLine(begin);
    // Quotes within a cell come in pairs, so other lines need not be split again.
    if (input.text().slice(begin, end).count('"') % 2 != 0 || !input.has(end))
      row = splitRow(input.text().take_front(end), delimiter);
  }
  return row;
}

std::optional<Record> CsvReader::next() {
  CsvRow row = peekRow();
  Record record{nullptr, "", input.line, input.column};
  StringRef text = input.text().take_front(row.length).rtrim("\r\n").trim('"');
  bool hasRecord = !row.isEmpty() && !text.equals_insensitive(std::string("sep=") + delimiter);
  if (rowsAboveHeader != 0) {
    --rowsAboveHeader;
    record.isTitle = true;
  } else if (header.empty()) {
    readHeader(row, record);
    hasRecord = record.isFatal;
  } else if (row.mistake != CsvRow::Mistake::None) {
    blame(record, row, row.cells.size() - 1,
          row.mistake == CsvRow::Mistake::OpenQuote
              ? "the quote of this cell is not closed"
              : "text follows the closing quote of this cell; a quote within a cell is written twice");
  } else if (row.cells == header && header.size() > 1) {
    hasRecord = false; // Several files have been joined.
  } else if (hasRecord) {
    readCells(row, record);
  }
  input.drop(row.length);
  return hasRecord ? std::optional(std::move(record)) : std::nullopt;
}

} // namespace tenon::logs
