//===- tenon/Support/Activity.h - What the program is doing ---------------===//
//
// Not every part of a run has states to count, or asks a budget. So each names itself here, and the thread that watches
// the limits tells the user. With TENON_LOG=work, each also compares the work that it has counted with its time.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_ACTIVITY_H
#define TENON_SUPPORT_ACTIVITY_H

#include "tenon/Support/Budget.h"

#include "llvm/Support/SMLoc.h"

namespace llvm {
class SourceMgr;
} // namespace llvm

namespace tenon {

/// While it lives, it is what its thread does, unless another one is made within it.
class Activity {
public:
  /// The name is a literal such as "translating". Without sources, it has those of the activity around it.
  explicit Activity(const char *doing, const llvm::SourceMgr *given = nullptr);
  ~Activity();
  Activity(const Activity &) = delete;
  Activity &operator=(const Activity &) = delete;

  /// Says that the activity of this thread is busy with a place in its sources, or with no single one. It takes a
  /// search for the line.
  static void reach(llvm::SMLoc place);
  /// The activity that any thread has last begun or come back to, as in "translating line 12". It may be empty.
  static std::string latest();
  /// The line that it has reached, or 0.
  static unsigned latestLine();

  /// Budget::spend() calls this for the log.
  static void count(Work work);
  /// Logs for each name the processor time, the counted work, and the longest time between two counts. The times are
  /// those of the process, so they are right only with one job.
  static void logTotals();

private:
  void publish() const;

  const char *name;
  const llvm::SourceMgr *sources;
  Activity *outer;
  unsigned line = 0;
};

} // namespace tenon

#endif // TENON_SUPPORT_ACTIVITY_H
