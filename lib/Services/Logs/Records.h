//===- Records.h - The objects in the text of a log -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RECORDS_H
#define TENON_LIB_SERVICES_LOGS_RECORDS_H

#include "Csv.h"
#include "LinePattern.h"

namespace tenon::logs {

/// What the options say of the records of a log.
struct RecordForms {
  std::vector<LinePattern> patterns;
  bool areArrays = false; ///< Each array is a record by itself.
  bool needOutlines = false;
  bool skipsOthers = false; ///< Lines that are no records are no errors.
  bool mayBeTable = true;   ///< Even then, a pattern that matches the first row wins.
  CsvColumns columns;
};

/// Finds the lines that a pattern matches, and the objects of JSON or EDN. These may take any number of lines, and may
/// stand in an array. A log that begins with a header of CSV has rows instead. Only one record is in
/// memory at a time.
class RecordReader {
public:
  RecordReader(LogInput &text, const RecordForms &expected) : input(text), forms(expected) {}

  std::optional<Record> next();
  /// Whether an array of records has begun and not ended.
  bool isWithinArray() const { return isInArray; }

private:
  char at(size_t position) { return input.has(position) ? input.text()[position] : '\0'; }
  size_t behindBlanks(size_t position);
  size_t behindTag(size_t position);
  std::optional<LinePattern::Match> matchAt(size_t position);
  bool matchPattern(Record &record);
  bool skipRestOfMatch(Record &record);
  bool beginsTable();
  bool skipSeparator();
  size_t endOfObject(bool isEdn, bool &isOpen, size_t &colons);
  void readObject(Record &record);
  std::string whyNoRecord(bool isFirst);

  LogInput &input;
  const RecordForms &forms;
  std::optional<CsvReader> table;
  uint64_t lastReachedLine = 0; ///< Where the last match of a pattern has ended.
  bool isInArray = false, hasBegun = false;
  bool hasJson = false; ///< The last object was in JSON, which has no comments.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RECORDS_H
