//===- LogReader.h - The events of a log, one by one ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGREADER_H
#define TENON_LIB_SERVICES_LOGS_LOGREADER_H

#include "Events.h"
#include "LogProgress.h"
#include "Records.h"
#include "Timeline.h"

#include <deque>

namespace tenon::logs {

/// Reads the sources one after the other.
class LogReader {
public:
  /// Errors, notes and the count of ignored events go to `outcome`. The end of the budget counts as an error with the
  /// severity Undecided.
  LogReader(llvm::ArrayRef<LogSource> logs, EventParser &events, LogResult &outcome, const Budget *budget = nullptr,
            LogProgress *listener = nullptr);

  /// There is none at the end, after an error, and where it would have to wait for a pipe although it may not.
  std::optional<Event> next(bool mayWait = true);
  bool isAtEnd() const { return current == inputs.size() || result.error; }
  bool hasFailed() const { return result.error.has_value(); }
  /// Reports an error in the event that was read last.
  void fail(const std::string &message);
  bool hasPipe() const { return llvm::any_of(inputs, std::mem_fn(&LogInput::isPipe)); }
  /// Goes back to the first event and clears the outcome, unless a pipe has come too far for that.
  bool rewind();

  const llvm::ArrayRef<LogSource> sources;
  Timeline timeline; ///< It has the times of merged logs once all have been read.

private:
  void note(const llvm::Twine &text);
  void noteUncovered();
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
  std::vector<Element> elements; ///< Those of the record. Without a star in a path, the record is its only one.
  size_t nextElement = 0;
  PlacedDiagnostic::Position position;
  std::optional<bool> hasClocks;
  std::optional<LogTime> lastTime;
  bool sourceHasEvent = false;
  uint64_t ignoredBeforeSource = 0;
  /// Each kind of note is made only for the first record that it fits.
  struct {
    bool timeGoesBack = false, brokenRecord = false, comment = false, title = false, shortRow = false;
    std::set<std::string> repeatedKeys;
  } noted;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGREADER_H
