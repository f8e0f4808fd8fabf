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
  /// Errors, notes and the count of ignored events go to `outcome`. The end of the budget counts as an error with the
  /// severity Undecided.
  LogReader(llvm::ArrayRef<LogSource> logs, EventParser &events, LogResult &outcome, const Budget *budget = nullptr,
            LogProgress *listener = nullptr);

  /// Returns the next event. Returns nullopt at the end, after an error, or if a pipe would block and `mayWait` is
  /// false.
  std::optional<Event> next(bool mayWait = true);
  bool isAtEnd() const { return current == inputs.size() || result.error; }
  bool hasFailed() const { return result.error.has_value(); }
  /// Reports an error in the event that was read last.
  void fail(const std::string &message);
  bool hasPipe() const { return llvm::any_of(inputs, std::mem_fn(&LogInput::isPipe)); }
  /// Goes back to the first event and clears the outcome. Returns false if a pipe has been read too far for that.
  bool rewind();

  const llvm::ArrayRef<LogSource> sources;
  Timeline timeline; ///< The timestamps of merged logs, complete once all have been read.

private:
  void note(const llvm::Twine &text);
  void noteUnmatchedText();
  bool checkRepeatedKeys();
  bool readRecord();
  std::optional<Event> eventOf(const Element &element);

  EventParser &parser;
  LogResult &result;
  LogProgress *progress;
  std::deque<LogInput> inputs;
  size_t current = 0;
  std::optional<RecordReader> records;
  Record record;
  /// The current record's elements. If no path has a star, the record is its only element.
  std::vector<Element> elements;
  size_t nextElement = 0;
  PlacedDiagnostic::Position position;
  std::optional<bool> hasClocks;
  std::optional<LogTime> lastTime;
  bool sourceHasEvent = false;
  uint64_t ignoredBeforeSource = 0;
  /// The notes already made. Each kind is made only for the first record that it applies to.
  struct {
    bool timeGoesBack = false, brokenRecord = false, comment = false, title = false, shortRow = false;
    std::set<std::string> repeatedKeys;
  } noted;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGREADER_H
