//===- CsvRows.cpp - The cells in a row of CSV ----------------------------===//

#include "CsvRows.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::logs {

bool CsvRow::isEmpty() const {
  return syntaxError == SyntaxError::None && all_of(cells, std::mem_fn(&std::string::empty));
}

/// Consumes a quoted cell from the text and returns its content, or nullopt if the quote is not closed.
static std::optional<std::string> takeQuotedCell(StringRef &text) {
  std::string cell;
  for (text = text.drop_front(); text.contains('"'); cell += '"') {
    auto [inside, behind] = text.split('"');
    cell += inside;
    text = behind;
    if (!text.consume_front("\""))
      return cell;
  }
  return std::nullopt;
}

static size_t lengthOfLine(StringRef text) {
  size_t end = std::min(text.find_first_of("\r\n"), text.size());
  return std::min(end + (text.substr(end).starts_with("\r\n") ? 2 : 1), text.size());
}

CsvRow splitRow(StringRef text, char delimiter) {
  auto endsCell = [&](char c) { return c == delimiter || c == '\r' || c == '\n'; };
  auto isBlank = [&](char c) { return (c == ' ' || c == '\t') && c != delimiter; };
  CsvRow row;
  StringRef rest = text;
  do {
    rest = rest.drop_while(isBlank);
    row.cellOffsets.push_back(text.size() - rest.size());
    bool isQuoted = rest.starts_with("\"");
    std::optional<std::string> quoted = isQuoted ? takeQuotedCell(rest) : std::nullopt;
    StringRef plain = rest.take_until(endsCell);
    rest = rest.substr(plain.size());
    if (isQuoted && !quoted)
      row.syntaxError = CsvRow::SyntaxError::UnclosedQuote;
    else if (isQuoted && !all_of(plain, isBlank))
      row.syntaxError = CsvRow::SyntaxError::TextAfterQuote;
    row.cells.push_back(quoted ? std::move(*quoted) : plain.trim().str());
  } while (row.syntaxError == CsvRow::SyntaxError::None && rest.consume_front(StringRef(&delimiter, 1)));
  size_t end = row.syntaxError == CsvRow::SyntaxError::None ? text.size() - rest.size() : row.cellOffsets.back();
  row.length = end + lengthOfLine(text.substr(end));
  return row;
}

} // namespace tenon::logs
