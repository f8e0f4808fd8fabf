//===- tenon/Support/Activity.h - What the program is doing ---------------===//
//
// Some phases have no states to count and never poll a budget. So each phase registers its name here, and the thread
// that watches the limits reports it to the user. With TENON_LOG=work, each phase also compares its counted work with
// its time.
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

/// A scope guard that names what its thread is doing. A nested Activity takes over until it is destroyed.
class Activity {
public:
  /// `doing` is a literal such as "translating". If no sources are given, those of the enclosing activity are used.
  explicit Activity(const char *doing, const llvm::SourceMgr *given = nullptr);
  ~Activity();
  Activity(const Activity &) = delete;
  Activity &operator=(const Activity &) = delete;

  /// Records the source line that this thread's activity is working on. An invalid location clears it. Costs a line
  /// lookup.
  static void setSourceLine(llvm::SMLoc place);
  /// Describes the activity that any thread has last begun or resumed, as in "translating line 12". May be empty.
  static std::string describeLatest();
  /// Returns the line that the latest activity has reached, or 0.
  static unsigned latestLine();

  /// Adds work to the current activity, for the log. Budget::spend() calls this.
  static void countWork(Work work);
  /// Logs, for each activity, the processor time, the counted work, and the longest time between two calls of
  /// countWork(). The times are those of the whole process, so they are accurate only with one thread.
  static void logTotals();

private:
  void publishAsLatest() const;

  const char *name;
  const llvm::SourceMgr *sources;
  Activity *outer;
  unsigned line = 0;
};

} // namespace tenon

#endif // TENON_SUPPORT_ACTIVITY_H
