//===- tenon/Support/Log.h - A log for developers -------------------------===//
//
// The environment variable TENON_LOG names topics, with commas between them, or is `all`. Tenon then says on standard
// error what it does and why. The text may change with any commit, and the log never changes a result.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_LOG_H
#define TENON_SUPPORT_LOG_H

#include "llvm/ADT/Twine.h"

namespace tenon {

enum class LogTopic {
  Schedule, ///< Which engine gets a turn, how much work it gets, and how the turn ends.
  Repair,   ///< How edits are ranked, and why one is rejected.
  Work,     ///< How much work each activity has counted, and how long it has taken.
};

/// Whether TENON_LOG names the topic. This is cheap, so check it before formatting a line.
bool isLogged(LogTopic topic);

/// Writes one line if the topic is logged. It begins with the topic and with the seconds since the program began. Any
/// thread or worker may call this, and their lines do not mix.
void writeLog(LogTopic topic, const llvm::Twine &line);

} // namespace tenon

#endif // TENON_SUPPORT_LOG_H
