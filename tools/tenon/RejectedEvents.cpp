//===- RejectedEvents.cpp - The log lines around a rejected event ---------===//

#include "RejectedEvents.h"

#include "llvm/Support/FileSystem.h"

#include <fstream>

using namespace llvm;

namespace tenon::driver {

/// Adds the log's lines around the event. Reads line by line, since a log may have gigabytes.
static void addLinesAround(RejectedEvent &event) {
  constexpr uint64_t LinesBefore = 5, LinesAfter = 2;
  constexpr size_t MaxShownLineLength = 1000;
  if (event.file == "-" || !sys::fs::is_regular_file(event.file))
    return;
  event.firstLine = event.line > LinesBefore ? event.line - LinesBefore : 1;
  std::ifstream log(event.file, std::ios::binary);
  std::vector<std::string> lines;
  std::string line;
  for (uint64_t number = 1; number <= event.line + LinesAfter && std::getline(log, line); ++number) {
    // Give up on compressed files and UTF-16, which have zero bytes in their first line.
    if (StringRef(line).contains('\0'))
      return;
    if (number >= event.firstLine)
      lines.push_back(line.size() > MaxShownLineLength ? line.substr(0, MaxShownLineLength) + " ..."
                                                       : StringRef(line).rtrim('\r').str());
  }
  if (event.firstLine + lines.size() > event.line)
    event.surroundingLines = std::move(lines);
}

std::vector<RejectedEvent> rejectedEventsOf(ArrayRef<logs::LogResult> logs) {
  std::vector<RejectedEvent> events;
  for (auto [number, log] : enumerate(logs)) {
    if (log.exitCode() != ExitCode::Failure || log.line == 0)
      continue;
    addLinesAround(events.emplace_back(RejectedEvent{.resultIndex = number,
                                                     .file = log.file,
                                                     .line = log.line,
                                                     .reason = log.reason,
                                                     .allowedEvents = log.allowedEvents,
                                                     .blockingReason = log.blockingReason,
                                                     .blockingStatement = log.blockingStatement}));
  }
  return events;
}

} // namespace tenon::driver
