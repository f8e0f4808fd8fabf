//===- LogProgress.h - How far a log has been followed --------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGPROGRESS_H
#define TENON_LIB_SERVICES_LOGS_LOGPROGRESS_H

#include "tenon/Support/Budget.h"

#include "llvm/ADT/StringRef.h"

namespace tenon::logs {

/// Combines the progress of the reader and of the searches, and periodically passes it to Budget::progress(). A log
/// with sessions has a short search for each event, so no single search knows the overall progress.
class LogProgress {
public:
  explicit LogProgress(const Budget &listener) : budget(listener) {}

  void beginLog();
  /// Records the file and line that the reader has reached. `name` must stay valid until the next log begins.
  void setPosition(llvm::StringRef name, uint64_t lineNumber);
  void addStates(uint64_t count);

private:
  void reportProgress(uint64_t work);

  const Budget &budget;
  llvm::StringRef file;
  uint64_t line = 0, stateCount = 0, unreportedWork = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGPROGRESS_H
