//===- Records.cpp - The objects in the text of a log ---------------------===//

#include "Records.h"

#include "Edn.h"
#include "JsonValues.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

size_t RecordReader::skipBlanks(size_t position) {
  while (isSpace(charAt(position)))
    ++position;
  return position;
}

/// Returns the position after a tag that Clojure writes before a record's map, as in `#jepsen.history.Op{:f :read}`.
size_t RecordReader::skipEdnTag(size_t position) {
  if (charAt(position) != '#' || !isAlpha(charAt(position + 1)))
    return position;
  size_t end = position + 1;
  while (isAlnum(charAt(end)) || StringRef("./-_").contains(charAt(end)))
    ++end;
  return end + (charAt(end) == ' ');
}

std::optional<LinePattern::Match> RecordReader::matchAt(size_t position) {
  for (const LinePattern &pattern : formats.patterns) {
    std::string text;
    size_t end = position;
    for (unsigned line = 0; line < pattern.maxLineCount; ++line) {
      size_t begin = std::exchange(end, input.endOfLine(end));
      text += line == 0 ? "" : "\n";
      text += input.text().slice(begin, end).rtrim("\r\n");
    }
    if (std::optional<LinePattern::Match> match = StringRef(text).trim().empty() ? std::nullopt : pattern.match(text))
      return match;
  }
  return std::nullopt;
}

bool RecordReader::matchPattern(Record &record) {
  std::optional<LinePattern::Match> match = matchAt(0);
  if (!match)
    return false;
  record.value = std::move(match->record);
  record.unmatchedTexts = std::move(match->unmatchedTexts);
  record.repeatedKeys = std::move(match->repeatedKeys);
  size_t length = input.endOfLine(0);
  if (StringRef line = input.text().take_front(length);
      line.contains('\x1b')) // A group may have captured part of a color code.
    record.skippedText = line;
  lastMatchEndLine = input.line + match->lineCountWithBlanks - 1;
  for (unsigned line = 0; line < match->coveredLineCount; ++line)
    input.consume(input.endOfLine(0));
  return true;
}

/// Skips a line into whose leading blanks the previous pattern match extended, unless the line is a record itself.
/// Returns true if the line was skipped.
bool RecordReader::skipRestOfMatch(Record &record) {
  if (input.line > lastMatchEndLine)
    return false;
  size_t length = input.endOfLine(0);
  StringRef line = input.text().take_front(length).trim();
  if (beginsLikeObject(line))
    return false;
  record.continuesPreviousMatch = true;
  if (hasWord(line))
    record.unmatchedTexts.push_back(line.str());
  input.consume(length);
  return true;
}

/// Drops one separator between objects, such as a blank, a comma, a bracket or a comment. Returns false if there is
/// none.
bool RecordReader::skipSeparator() {
  constexpr char RecordSeparator = '\x1e'; // Begins each JSON text in a sequence of RFC 7464.
  char first = charAt(0);
  if (first == ';') {
    input.consume(input.endOfLine(0));
    return true;
  }
  if (!isInArray && !formats.recordsAreArrays && (first == '[' || first == '(') &&
      StringRef("{]);\0", 5).contains(charAt(skipEdnTag(skipBlanks(1)))))
    isInArray = true;
  else if (isInArray && (first == ']' || first == ')'))
    isInArray = false;
  else if (!isSpace(first) && first != ',' && first != RecordSeparator)
    return false;
  input.consume(1);
  return true;
}

/// Returns the end of the object at the start of the input, and counts its colons outside strings. Stops early where
/// the object is clearly malformed, so that a truncated line does not swallow the following ones.
size_t RecordReader::endOfObject(bool isEdn, bool &isOpen, size_t &colons) {
  size_t depth = 0, end = 0;
  bool isQuoted = false;
  for (char last = 0; input.readThrough(end); ++end) {
    // Fast path: skip lowercase letters, which are most of the text and do not affect nesting.
    StringRef text = input.text();
    const char *next = text.data() + end;
    for (const char *stop = text.end() - 1; next != stop && *next >= 'a' && *next <= 'z'; ++next, ++end)
      last = *next;
    char c = *next;
    if (depth > MaxNesting + 1)
      return end;
    if (c == '\n' && !isEdn &&
        (isQuoted ||
         (!StringRef("{[,:").contains(last) && !StringRef("}],:\"\0", 6).contains(charAt(skipBlanks(end))))))
      return end;
    if (c == '\n' && isEdn && !isQuoted && depth == 1 && charAt(end + 1) == '{')
      return end;
    if (c == '\\')
      ++end;
    else if (c == '"')
      isQuoted = !isQuoted;
    else if (isQuoted)
      continue;
    else if (c == ':')
      ++colons;
    else if (c == ';' && isEdn)
      end = input.endOfLine(end) - 1;
    else if (c == '{' || c == '[')
      ++depth;
    else if ((c == '}' || c == ']') && --depth == 0)
      return end + 1;
    last = isSpace(c) ? last : c;
  }
  isOpen = true;
  return input.text().size();
}

void RecordReader::readObject(Record &record) {
  bool isEdn = charAt(0) == '#' || StringRef(":;").contains(charAt(skipBlanks(1))), isOpen = false;
  size_t colons = 0, end = endOfObject(isEdn, isOpen, colons), column = 1;
  StringRef text = input.text().take_front(end);
  Error error = (isEdn ? parseEdn : parseJsonValue)(text.rtrim(), column).moveInto(record.value);
  if (!error) {
    wasLastObjectJson = !isEdn;
    if (formats.needPositions)
      record.positions = recordPositionsOf(text, isEdn, record.line, record.column);
    findRepeatedKeys(record.value, text, isEdn, colons, record.repeatedKeys);
    return input.consume(end);
  }
  record.syntaxError = toString(std::move(error));
  record.isMalformedRecord = beginsLikeObject(text);
  record.skippedText = text.split('\n').first;
  record.isCutOff = isOpen && !text.ends_with("\n") && text.substr(column).find_first_of(",:]}") == StringRef::npos;
  if (record.isCutOff)
    return input.consume(end);
  // If the opening brace has its own line, the object spans lines. Otherwise, report a JSON error within the first
  // line.
  StringRef first = text.split('\n').first, before = text.take_front(column - 1);
  if (first.rtrim() != "{" && !isEdn)
    before = before.take_front(first.size());
  record.line += before.count('\n');
  record.column = before.contains('\n') ? before.size() - before.rfind('\n') : record.column + before.size();
  input.consume(isInArray && first.size() == end ? end : input.endOfLine(0));
}

bool RecordReader::detectCsv() {
  if (formats.recordsAreArrays || !formats.mayBeCsv || charAt(skipBlanks(0)) == '{')
    return false;
  if (std::optional<CsvReader> found = CsvReader::detect(input, formats.csvColumns, formats.skipsNonRecords);
      found && !matchAt(found->firstRowOffset))
    csvReader.emplace(std::move(*found));
  return csvReader.has_value();
}

std::string RecordReader::nonRecordErrorMessage(bool isFirst) {
  if (charAt(0) == '\0')
    return "this line begins with a zero byte, so it is no text in UTF-8 or UTF-16";
  if (!formats.patterns.empty())
    return "--pattern does not match this line; --ignore-others skips such lines";
  std::string advice = "--pattern reads lines of text, and --ignore-others skips them";
  if (!isFirst || formats.recordsAreArrays || formats.csvColumns.actionColumnSets.empty())
    return "this line is not JSON: an event is an object; " + advice;
  size_t length = input.endOfLine(0);
  std::vector<std::string> cells = splitAtBestDelimiter(input.text().take_front(length));
  return "this line is not JSON, nor is it a CSV header with the column '" +
         formats.csvColumns.actionColumnSets.front().front() + "' (it has " + (cells.size() == 1 ? "only '" : "'") +
         truncatedForMessage(join(cells, "', '")) + "'); --field action=NAME names another column, " + advice;
}

std::optional<Record> RecordReader::next() {
  while (input.readThrough(0)) {
    if (csvReader) {
      if (std::optional<Record> row = csvReader->next())
        return row;
      continue;
    }
    Record record{nullptr, "", input.line, input.column};
    bool isFirst = charAt(0) != '\n' && charAt(0) != '\r' && !std::exchange(hasSeenText, true);
    if (input.column == 1 && (matchPattern(record) || skipRestOfMatch(record)))
      return record;
    if (isFirst && detectCsv())
      continue;
    if (charAt(0) == ';') {
      size_t length = input.endOfLine(0);
      StringRef comment = input.text().take_front(length);
      bool mayBeEdn = !wasLastObjectJson && formats.patterns.empty();
      record.isComment = mayBeEdn ? comment.contains('{') : hasWord(comment);
      record.skippedText = mayBeEdn ? "" : comment;
    }
    if (skipSeparator()) {
      if (record.isComment)
        return record;
      continue;
    }
    if (charAt(skipEdnTag(0)) == '{' || (formats.recordsAreArrays && charAt(0) == '[')) {
      readObject(record);
      return record;
    }
    record.syntaxError = nonRecordErrorMessage(isFirst);
    size_t length = input.endOfLine(0);
    StringRef line = input.text().take_front(length);
    record.skippedText = isInArray ? line.split('{').first : line;
    input.consume(record.skippedText.size());
    return record;
  }
  return std::nullopt;
}

} // namespace tenon::logs
