//===- LogReader.h - The events of one file, line by line -----------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGREADER_H
#define TENON_LIB_SERVICES_LOGS_LOGREADER_H

#include "Events.h"

#include "llvm/Support/FileSystem.h"

namespace tenon::logs {

class LogReader {
public:
  /// Errors, notes and the count of ignored events go to `outcome`.
  LogReader(const LogSource &log, EventParser &events, LogResult &outcome);
  ~LogReader();
  LogReader(const LogReader &) = delete;
  LogReader &operator=(const LogReader &) = delete;

  /// There is none at the end, and after an error.
  std::optional<Event> next();
  /// Reports an error in the line that was read last.
  void fail(const std::string &message, size_t column = 1);

private:
  std::optional<llvm::StringRef> nextLine();

  const LogSource &source;
  EventParser &parser;
  LogResult &result;
  llvm::sys::fs::file_t file = llvm::sys::fs::kInvalidFile;
  std::string buffer;
  llvm::StringRef rest;
  bool isAtEnd = false;
  uint64_t line = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGREADER_H
