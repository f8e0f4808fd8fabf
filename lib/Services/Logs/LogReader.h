//===- LogReader.h - The events of a log, one by one ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGREADER_H
#define TENON_LIB_SERVICES_LOGS_LOGREADER_H

#include "Events.h"
#include "LogProgress.h"
#include "Records.h"
#include "Timeline.h"

#include <deque>

namespace tenon::logs {

/// Reads the events of several sources, one source after the other.
class LogReader {
public:
  /// Errors, notes and the count of ignored events are stored in `outcome`. An exhausted budget counts as an error with
  /// the severity Undecided.
  LogReader(llvm::ArrayRef<LogSource> logs, EventParser &events, LogResult &outcome, const Budget *budget = nullptr,
            LogProgress *listener = nullptr);

  /// Returns the next event. Returns nullopt at the end, after an error, or if a pipe would block and `mayWait` is
  /// false.
  std::optional<Event> next(bool mayWait = true);
  bool isAtEnd() const { return currentSourceIndex == inputs.size() || result.error; }
  bool hasFailed() const { return result.error.has_value(); }
  /// Reports an error in the event that was read last.
  void fail(const std::string &message);
  bool hasPipe() const { return llvm::any_of(inputs, std::mem_fn(&LogInput::isPipe)); }
  /// Goes back to the first event and clears the LogResult. Returns false if the start of a pipe is no longer buffered.
  bool rewind();

  const llvm::ArrayRef<LogSource> sources;
  Timeline timeline; ///< The timestamps of merged logs, complete once all have been read.

private:
  void addNoteAtCurrentLine(const llvm::Twine &text);
  void checkUnmatchedText();
  bool checkRepeatedKeys();
  bool readRecord();
  std::optional<Event> eventOf(const Element &element);

  EventParser &parser;
  LogResult &result;
  LogProgress *progress;
  std::deque<LogInput> inputs;
  size_t currentSourceIndex = 0;
  std::optional<RecordReader> recordReader;
  Record record;
  /// The array elements of the current record, one per event. If no `--field` path has a `*`, there is only one entry.
  std::vector<Element> elements;
  size_t nextElement = 0;
  PlacedDiagnostic::Position position;
  std::optional<bool> hasClocks;
  std::optional<LogTime> lastTime;
  bool sourceHasEvent = false;
  uint64_t ignoredInEarlierSources = 0;
  /// Which notes have been added to the result. Each kind of note is added only for the first record that it applies
  /// to.
  struct {
    bool timeGoesBack = false, brokenRecord = false, comment = false, title = false, shortRow = false;
    std::set<std::string> repeatedKeys;
  } issuedNotes;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGREADER_H
