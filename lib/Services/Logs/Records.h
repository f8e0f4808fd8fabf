//===- Records.h - The objects in the text of a log -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RECORDS_H
#define TENON_LIB_SERVICES_LOGS_RECORDS_H

#include "Csv.h"
#include "LinePattern.h"

namespace tenon::logs {

/// The record formats that the options allow.
struct RecordFormats {
  std::vector<LinePattern> patterns;
  bool recordsAreArrays = false; ///< If true, a top-level array is one record, not a list of records.
  bool needPositions = false;
  bool skipsNonRecords = false; ///< If true, lines that are not records are skipped without an error.
  bool mayBeCsv = true; ///< True if the log may be CSV. If a pattern matches the row after the header, it is read by
                        ///< patterns anyway.
  CsvColumnOptions csvColumns;
};

/// Splits a log into records: lines that a pattern matches, and JSON or EDN objects. Objects may span any number of
/// lines, and may be in an array. A log that begins with a CSV header has rows instead. Only one record is in memory at
/// a time.
class RecordReader {
public:
  RecordReader(LogInput &text, const RecordFormats &expected) : input(text), formats(expected) {}

  std::optional<Record> next();
  /// Returns true if an array of records has begun and not ended.
  bool isWithinArray() const { return isInArray; }

private:
  char charAt(size_t position) { return input.readThrough(position) ? input.text()[position] : '\0'; }
  size_t skipBlanks(size_t position);
  size_t skipEdnTag(size_t position);
  std::optional<LinePattern::Match> matchAt(size_t position);
  bool matchPattern(Record &record);
  bool skipRestOfMatch(Record &record);
  bool detectCsv();
  bool skipSeparator();
  size_t endOfObject(bool isEdn, bool &isOpen, size_t &colons);
  void readObject(Record &record);
  std::string nonRecordErrorMessage(bool isFirst);

  LogInput &input;
  const RecordFormats &formats;
  std::optional<CsvReader> csvReader;
  uint64_t lastMatchEndLine = 0; ///< The line where the last match of a pattern ended.
  bool isInArray = false, hasSeenText = false;
  bool wasLastObjectJson = false; ///< True if the last object was in JSON, which has no comments.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RECORDS_H
