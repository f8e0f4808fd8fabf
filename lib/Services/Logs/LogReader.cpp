//===- LogReader.cpp - The events of one file, line by line ---------------===//

#include "LogReader.h"

#include "tenon/Support/FileEncoding.h"

using namespace llvm;

namespace tenon::logs {

LogReader::LogReader(const LogSource &log, EventParser &events, LogResult &outcome)
    : source(log), parser(events), result(outcome), rest(log.text.value_or("")), isAtEnd(log.text.has_value()) {
  if (source.text)
    return;
  if (source.name == "-")
    file = sys::fs::getStdinHandle();
  else if (Error error = sys::fs::openNativeFileForRead(source.name).moveInto(file))
    fail("cannot read '" + source.name + "': " + toString(std::move(error)));
}

LogReader::~LogReader() {
  if (file != sys::fs::kInvalidFile && source.name != "-")
    std::ignore = sys::fs::closeFile(file);
}

void LogReader::fail(const std::string &message, size_t column) {
  if (!result.error)
    result.error = {PlacedDiagnostic::Error,      message,        source.name,
                    line == 0 ? "" : source.name, {line, column}, {line, column}};
}

/// The line keeps its end, if it has one.
std::optional<StringRef> LogReader::nextLine() {
  constexpr size_t Block = size_t(1) << 16, LongestLine = size_t(1) << 26;
  size_t end = rest.find('\n');
  while (end == StringRef::npos && !isAtEnd && !result.error) {
    size_t kept = rest.size(), count = 0;
    buffer.erase(0, buffer.size() - kept);
    buffer.resize(kept + Block);
    if (Error error = sys::fs::readNativeFile(file, {&buffer[kept], Block}).moveInto(count))
      fail("cannot read '" + source.name + "': " + toString(std::move(error)));
    buffer.resize(kept + count);
    rest = buffer;
    isAtEnd = count == 0;
    end = rest.find('\n', kept);
    if (kept > LongestLine) {
      ++line;
      fail("this line is longer than 64 MiB");
    }
  }
  if (rest.empty() || result.error)
    return std::nullopt;
  StringRef text = rest.take_front(end == StringRef::npos ? end : end + 1);
  rest = rest.drop_front(text.size());
  if (++line == 1)
    text.consume_front("\xef\xbb\xbf");
  if (line == 1 && encodingOf(text) != FileEncoding::Bytes) {
    fail("this log is in UTF-16; save it in UTF-8, or pipe it through `iconv -f UTF-16 -t UTF-8`");
    return std::nullopt;
  }
  return text;
}

/// Whether a line that is no JSON only lacks its end: it is an object whose mistake lies in its last word.
static bool isCutOff(StringRef text, size_t column) {
  int depth = 0;
  bool isQuoted = false;
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '"')
      isQuoted = !isQuoted;
    else if (!isQuoted)
      depth += (text[i] == '{') - (text[i] == '}');
    else if (text[i] == '\\')
      ++i;
  }
  return depth > 0 && !text.ends_with("\n") && text.ltrim().starts_with("{") &&
         text.substr(column).find_first_of(",:]}") == StringRef::npos;
}

std::optional<Event> LogReader::next() {
  while (std::optional<StringRef> text = nextLine()) {
    if (!text->starts_with("{") && text->trim().empty())
      continue;
    size_t column = 1;
    Expected<json::Value> value = parseLine(text->rtrim('\n').rtrim('\r'), column);
    Event event;
    event.line = line;
    if (!value && isCutOff(*text, column)) {
      consumeError(value.takeError());
      result.notes.push_back(source.name + ":" + std::to_string(line) + ": the last line is cut off, and is left out");
    } else if (Error error = value ? parser.parse(*value, event) : value.takeError()) {
      fail(toString(std::move(error)), column);
    } else if (event.kind->isIgnored) {
      ++result.ignored;
    } else {
      return event;
    }
  }
  return std::nullopt;
}

} // namespace tenon::logs
