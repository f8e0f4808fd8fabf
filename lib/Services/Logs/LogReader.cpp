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
  const std::string &name = sources[std::min(currentSourceIndex, sources.size() - 1)].name;
  if (!result.error)
    result.error = {PlacedDiagnostic::Error, message, name, name, position, position};
}

bool LogReader::rewind() {
  if (!all_of(inputs, std::mem_fn(&LogInput::canRewind)))
    return false;
  for (LogInput &input : inputs)
    input.rewind();
  currentSourceIndex = 0;
  recordReader.reset();
  nextElement = elements.size();
  issuedNotes = {};
  timeline = {};
  parser.beginLog(/*isAgain=*/true);
  result = {};
  return true;
}

void LogReader::addNoteAtCurrentLine(const Twine &text) {
  result.notes.push_back((sources[currentSourceIndex].name + ":" + Twine(position.line) + ": " + text).str());
}

/// Counts the text that `--pattern` did not match, and reports a possible misreading if it contains an event. Such text
/// is usually a timestamp or a log level, but concurrent threads can also write two events into one line.
void LogReader::checkUnmatchedText() {
  if (!record.unmatchedTexts.empty() && parser.statistics.unmatchedTextCount++ == 0)
    parser.statistics.firstUnmatchedText = truncatedForMessage(record.unmatchedTexts.back());
  for (StringRef text : record.unmatchedTexts)
    if (!parser.statistics.possibleMisreading && parser.seemsToContainEvent(text))
      parser.statistics.reportPossibleMisreading("a second event in this record was not read: '" +
                                                 truncatedForMessage(text) + "'");
}

/// Notes duplicate keys in the record. Reports an error and returns false if the event just parsed may have read such a
/// key.
bool LogReader::checkRepeatedKeys() {
  constexpr size_t MaxRepeatedKeyNotes = 20;
  for (const std::string &key : record.repeatedKeys) {
    auto text = [&] { return "an object has the key '" + truncatedForMessage(key) + "' more than once"; };
    if (parser.fields.mayHaveRead(key)) {
      fail(text() + ", so one of its values would be lost");
      return false;
    }
    if (issuedNotes.repeatedKeys.size() < MaxRepeatedKeyNotes && issuedNotes.repeatedKeys.insert(key).second)
      addNoteAtCurrentLine(text());
  }
  return true;
}

std::optional<Event> LogReader::eventOf(const Element &element) {
  position = {record.line, record.column};
  if (element.line != 0)
    position = {element.line, element.column};
  if (progress)
    progress->setPosition(sources[currentSourceIndex].name, position.line);
  Event event;
  event.line = position.line;
  event.column = element.column;
  event.sourceIndex = currentSourceIndex;
  if (record.continuesPreviousMatch)
    return std::nullopt;
  if (record.isCutOff) {
    addNoteAtCurrentLine("the last record is cut off, and is left out");
    parser.statistics.reportPossibleMisreading("this record may hold an event, but is cut off");
  } else if (record.isComment) {
    if (!std::exchange(issuedNotes.comment, true))
      addNoteAtCurrentLine("text behind ; was skipped as a comment");
    if (parser.seemsToContainEvent(record.skippedText))
      parser.statistics.reportPossibleMisreading("the text behind ; holds an event, and was skipped");
  } else if (record.isAboveCsvHeader) {
    ++result.ignoredEventCount;
    if (!std::exchange(issuedNotes.title, true))
      addNoteAtCurrentLine("the text above the header was skipped");
  } else if (!record.syntaxError.empty() && parser.formats.skipsNonRecords && !record.isFatal) {
    ++result.ignoredEventCount;
    if (record.isMalformedRecord && !std::exchange(issuedNotes.brokenRecord, true))
      addNoteAtCurrentLine("the first broken record that was skipped; " + record.syntaxError);
    if (!parser.statistics.possibleMisreading &&
        (record.isMalformedRecord || parser.seemsToContainEvent(record.skippedText)))
      parser.statistics.reportPossibleMisreading(
          "--ignore-others skipped this line, but it seems to hold an event; --pattern reads "
          "events within other text");
  } else if (!record.syntaxError.empty()) {
    fail(record.syntaxError);
  } else if (Error error = parser.parse(record.value, element, event)) {
    fail(toString(std::move(error)));
  } else if (!checkRepeatedKeys() || !event.kind) {
    return std::nullopt;
  } else if (event.kind->isIgnored) {
    ++result.ignoredEventCount;
    if (!record.skippedText.empty() && parser.seemsToContainEvent(record.skippedText))
      parser.statistics.reportPossibleMisreading("this line was skipped, but holds an event between its colors");
  } else if (hasClocks && hasClocks != event.vectorClock.has_value()) {
    fail("either all events have a clock, or none");
  } else {
    hasClocks = event.vectorClock.has_value();
    if (lastTime && !event.vectorClock && event.time->time + parser.clockSkew.time < *lastTime &&
        !Timeline::seemsToPassMidnight(*lastTime, *event.time) && !std::exchange(issuedNotes.timeGoesBack, true))
      addNoteAtCurrentLine("the time goes back here; within a file, the order of the lines counts");
    lastTime = event.time.transform([](const ParsedTime &written) { return written.time; });
    if (event.time && !event.vectorClock && sources.size() > 1)
      timeline.add(currentSourceIndex, *event.time);
    sourceHasEvent = true;
    return event;
  }
  return std::nullopt;
}

/// Reads the next record, and splits it into elements. Returns false at the end of a source, or after an error.
bool LogReader::readRecord() {
  LogInput &input = inputs[currentSourceIndex];
  if (!recordReader) {
    recordReader.emplace(input, parser.formats);
    lastTime.reset();
    sourceHasEvent = false;
    ignoredInEarlierSources = result.ignoredEventCount;
  }
  std::optional<Record> read = recordReader->next();
  if (input.failure) {
    result.error = input.failure;
    return false;
  }
  if (!read) {
    if (recordReader->isWithinArray() && !record.isCutOff)
      result.notes.push_back(sources[currentSourceIndex].name +
                             ": the log ends within its array, so it may be cut off");
    if (sources.size() > 1 && !sourceHasEvent) {
      result.notes.push_back(sources[currentSourceIndex].name + ": no event was read from this log");
      if (result.ignoredEventCount != ignoredInEarlierSources && !parser.statistics.possibleMisreading)
        parser.statistics.possibleMisreading = {"all lines of '" + sources[currentSourceIndex].name + "' were skipped",
                                                sources[currentSourceIndex].name};
    }
    if (++currentSourceIndex == inputs.size())
      if (Error error = timeline.resolveMidnight())
        fail(toString(std::move(error)));
    recordReader.reset();
    return false;
  }
  record = std::move(*read);
  parser.fields.beginRecord();
  if (const NameParts &path = parser.fields.pathToElements(); path.empty())
    elements.resize(1);
  else
    elements = expandWildcards(path, record.value, record.positions);
  nextElement = 0;
  position = {record.line, record.column};
  checkUnmatchedText();
  if (record.hasTooFewCells && !std::exchange(issuedNotes.shortRow, true))
    addNoteAtCurrentLine("this row has fewer cells than the header; the rest count as empty");
  if (record.hasInconsistentKeyDecimals)
    parser.statistics.reportPossibleMisreading(
        "this key has other decimals than an earlier one, so it is not clear whether 1, 1.0 and 1.00 "
        "name the same session");
  return true;
}

std::optional<Event> LogReader::next(bool mayWait) {
  while (!isAtEnd()) {
    bool needsRecord = nextElement == elements.size();
    if (needsRecord && !mayWait && !inputs[currentSourceIndex].canReadLineNow())
      break;
    if (needsRecord && !readRecord())
      continue;
    std::optional<Event> event = eventOf(elements[nextElement++]);
    if (std::optional<LogStatistics::Misreading> &doubt = parser.statistics.possibleMisreading; doubt && !doubt->file) {
      doubt->file = sources[currentSourceIndex].name;
      doubt->line = position.line;
    }
    if (event)
      return event;
  }
  return std::nullopt;
}

} // namespace tenon::logs
