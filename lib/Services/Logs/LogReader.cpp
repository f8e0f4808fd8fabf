//===- LogReader.cpp - The events of a log, one by one --------------------===//

#include "LogReader.h"

using namespace llvm;

namespace tenon::logs {

LogReader::LogReader(ArrayRef<LogSource> logs, EventParser &events, LogResult &outcome, const Budget *budget,
                     LogProgress *listener)
    : sources(logs), parser(events), result(outcome), progress(listener) {
  for (const LogSource &source : sources)
    inputs.emplace_back(source, budget);
  parser.beginLog();
}

void LogReader::fail(const std::string &message) {
  const std::string &name = sources[std::min(current, sources.size() - 1)].name;
  if (!result.error)
    result.error = {PlacedDiagnostic::Error, message, name, name, position, position};
}

bool LogReader::rewind() {
  if (!all_of(inputs, std::mem_fn(&LogInput::canRewind)))
    return false;
  for (LogInput &input : inputs)
    input.rewind();
  current = 0;
  records.reset();
  nextElement = elements.size();
  noted = {};
  timeline = {};
  parser.beginLog(/*isAgain=*/true);
  result = {};
  return true;
}

void LogReader::note(const Twine &text) {
  result.notes.push_back((sources[current].name + ":" + Twine(position.line) + ": " + text).str());
}

/// Counts the text that `--pattern` did not match, and reports a possible misreading if it contains an event. Such text
/// is usually a timestamp or a log level, but concurrent threads can also write two events into one line.
void LogReader::noteUnmatchedText() {
  if (!record.unmatchedTexts.empty() && parser.tally.unmatchedTexts++ == 0)
    parser.tally.firstUnmatchedText = truncated(record.unmatchedTexts.back());
  for (StringRef text : record.unmatchedTexts)
    if (!parser.tally.doubt && parser.holdsEvent(text))
      parser.tally.addDoubt("a second event in this record was not read: '" + truncated(text) + "'");
}

/// Notes duplicate keys in the record. Reports an error and returns false if the event just parsed may have read such a
/// key.
bool LogReader::checkRepeatedKeys() {
  constexpr size_t FewKeys = 20;
  for (const std::string &key : record.repeatedKeys) {
    auto text = [&] { return "an object has the key '" + truncated(key) + "' more than once"; };
    if (parser.fields.mayHaveRead(key)) {
      fail(text() + ", so one of its values would be lost");
      return false;
    }
    if (noted.repeatedKeys.size() < FewKeys && noted.repeatedKeys.insert(key).second)
      note(text());
  }
  return true;
}

std::optional<Event> LogReader::eventOf(const Element &element) {
  position = {record.line, record.column};
  if (element.line != 0)
    position = {element.line, element.column};
  if (progress)
    progress->setPosition(sources[current].name, position.line);
  Event event;
  event.line = position.line;
  event.column = element.column;
  event.source = current;
  if (record.isTailOfMatch)
    return std::nullopt;
  if (record.isCutOff) {
    note("the last record is cut off, and is left out");
    parser.tally.addDoubt("this record may hold an event, but is cut off");
  } else if (record.isComment) {
    if (!std::exchange(noted.comment, true))
      note("text behind ; was skipped as a comment");
    if (parser.holdsEvent(record.skippedText))
      parser.tally.addDoubt("the text behind ; holds an event, and was skipped");
  } else if (record.isTitle) {
    ++result.ignored;
    if (!std::exchange(noted.title, true))
      note("the text above the header was skipped");
  } else if (!record.syntaxError.empty() && parser.formats.skipsNonRecords && !record.isFatal) {
    ++result.ignored;
    if (record.isMalformedRecord && !std::exchange(noted.brokenRecord, true))
      note("the first broken record that was skipped; " + record.syntaxError);
    if (!parser.tally.doubt && (record.isMalformedRecord || parser.holdsEvent(record.skippedText)))
      parser.tally.addDoubt("--ignore-others skipped this line, but it seems to hold an event; --pattern reads "
                            "events within other text");
  } else if (!record.syntaxError.empty()) {
    fail(record.syntaxError);
  } else if (Error error = parser.parse(record.value, element, event)) {
    fail(toString(std::move(error)));
  } else if (!checkRepeatedKeys() || !event.kind) {
    return std::nullopt;
  } else if (event.kind->isIgnored) {
    ++result.ignored;
    if (!record.skippedText.empty() && parser.holdsEvent(record.skippedText))
      parser.tally.addDoubt("this line was skipped, but holds an event between its colors");
  } else if (hasClocks && hasClocks != event.clock.has_value()) {
    fail("either all events have a clock, or none");
  } else {
    hasClocks = event.clock.has_value();
    if (lastTime && !event.clock && event.time->time + parser.skew.time < *lastTime &&
        !Timeline::seemsToPassMidnight(*lastTime, *event.time) && !std::exchange(noted.timeGoesBack, true))
      note("the time goes back here; within a file, the order of the lines counts");
    lastTime = event.time.transform([](const WrittenTime &written) { return written.time; });
    if (event.time && !event.clock && sources.size() > 1)
      timeline.add(current, *event.time);
    sourceHasEvent = true;
    return event;
  }
  return std::nullopt;
}

/// Reads the next record, and splits it into elements. Returns false at the end of a source, or after an error.
bool LogReader::readRecord() {
  LogInput &input = inputs[current];
  if (!records) {
    records.emplace(input, parser.formats);
    lastTime.reset();
    sourceHasEvent = false;
    ignoredBeforeSource = result.ignored;
  }
  std::optional<Record> read = records->next();
  if (input.failure) {
    result.error = input.failure;
    return false;
  }
  if (!read) {
    if (records->isWithinArray() && !record.isCutOff)
      result.notes.push_back(sources[current].name + ": the log ends within its array, so it may be cut off");
    if (sources.size() > 1 && !sourceHasEvent) {
      result.notes.push_back(sources[current].name + ": no event was read from this log");
      if (result.ignored != ignoredBeforeSource && !parser.tally.doubt)
        parser.tally.doubt = {"all lines of '" + sources[current].name + "' were skipped", sources[current].name};
    }
    if (++current == inputs.size())
      if (Error error = timeline.finish())
        fail(toString(std::move(error)));
    records.reset();
    return false;
  }
  record = std::move(*read);
  parser.fields.beginRecord();
  if (const NameParts &path = parser.fields.pathToElements(); path.empty())
    elements.resize(1);
  else
    elements = elementsAlong(path, record.value, record.positions);
  nextElement = 0;
  position = {record.line, record.column};
  noteUnmatchedText();
  if (record.hasTooFewCells && !std::exchange(noted.shortRow, true))
    note("this row has fewer cells than the header; the rest count as empty");
  if (record.hasOtherDecimals)
    parser.tally.addDoubt("this key has other decimals than an earlier one, so it is not clear whether 1, 1.0 and 1.00 "
                          "name the same session");
  return true;
}

std::optional<Event> LogReader::next(bool mayWait) {
  while (!isAtEnd()) {
    bool needsRecord = nextElement == elements.size();
    if (needsRecord && !mayWait && !inputs[current].isReady())
      break;
    if (needsRecord && !readRecord())
      continue;
    std::optional<Event> event = eventOf(elements[nextElement++]);
    if (std::optional<LogStatistics::Doubt> &doubt = parser.tally.doubt; doubt && !doubt->file) {
      doubt->file = sources[current].name;
      doubt->line = position.line;
    }
    if (event)
      return event;
  }
  return std::nullopt;
}

} // namespace tenon::logs
