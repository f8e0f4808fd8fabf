//===- Records.h - The objects in the text of a log -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RECORDS_H
#define TENON_LIB_SERVICES_LOGS_RECORDS_H

#include "LinePattern.h"
#include "LogInput.h"
#include "Outline.h"

namespace tenon::logs {

/// An object of a log, or a line that has none.
struct Record {
  llvm::json::Value value = nullptr;
  std::string mistake;           ///< It is empty for an object.
  uint64_t line = 0, column = 0; ///< Where the object begins, or where the mistake is.
  bool isBroken = false;         ///< It has a mistake, but begins like an object.
  bool isCutOff = false;         ///< Its only mistake is that the log ends within it.
  llvm::SmallVector<std::string, 0> uncovered = {}; ///< The text of its lines that its pattern has not matched.
  Outline outline = {};                             ///< It is empty unless it was asked for.
};

/// What the options say of the records of a log.
struct RecordForms {
  std::vector<LinePattern> patterns;
  bool areArrays = false; ///< Each array is a record by itself.
  bool needOutlines = false;
};

/// Finds the lines that a pattern matches, and the objects of JSON or EDN. These may take any number of lines, and may
/// stand in an array. Only one of them is in memory at a time.
class RecordReader {
public:
  RecordReader(LogInput &text, const RecordForms &expected) : input(text), forms(expected) {}

  std::optional<Record> next();

private:
  char at(size_t position) { return input.has(position) ? input.text()[position] : '\0'; }
  size_t behindBlanks(size_t position);
  size_t behindTag(size_t position);
  bool matchPattern(Record &record);
  bool skipSeparator();
  size_t endOfObject(bool isEdn, bool &isOpen);
  void readObject(Record &record);

  LogInput &input;
  const RecordForms &forms;
  bool isInArray = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RECORDS_H
