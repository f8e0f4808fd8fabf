//===- Activity.cpp - What the program is doing ---------------------------===//

#include "tenon/Support/Activity.h"

#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Log.h"

#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/SourceMgr.h"

#include <map>
#include <mutex>

namespace tenon {

static thread_local Activity *innermostActivity = nullptr;
static std::atomic<const char *> latestName = nullptr;
static std::atomic<unsigned> latestReachedLine = 0;

namespace {

/// The time and the work of each activity, for the log.
class ActivityAccounts {
public:
  /// Charges `work` and the time since the last call to the named activity.
  void recordTime(const char *name, Work work) {
    if (!isLogged(LogTopic::Work))
      return;
    std::lock_guard lock(mutex);
    double now = ownProcessorSeconds(), seconds = now - std::exchange(recordedUntil, now);
    Account &account = accounts[name ? name : "other"];
    account.seconds += seconds;
    account.longestGapSeconds = std::max(account.longestGapSeconds, seconds);
    account.work += work;
  }

  void log() {
    std::lock_guard lock(mutex);
    for (const auto &[name, account] : accounts)
      writeLog(LogTopic::Work,
               llvm::formatv("{0}: {1:f3} s taken, {2:f3} s counted, {3:f3} s at a stretch", name, account.seconds,
                             double(account.work) / (1000 * WorkPerMillisecond), account.longestGapSeconds));
  }

private:
  struct Account {
    double seconds = 0, longestGapSeconds = 0;
    Work work = 0;
  };

  std::mutex mutex;
  std::map<llvm::StringRef, Account> accounts;
  double recordedUntil = 0;
};

} // namespace

static ActivityAccounts &activityAccounts() {
  static ActivityAccounts accounts;
  return accounts;
}

Activity::Activity(const char *doing, const llvm::SourceMgr *given)
    : name(doing), sources(given || !innermostActivity ? given : innermostActivity->sources), outer(innermostActivity) {
  countWork(0);
  innermostActivity = this;
  publishAsLatest();
}

Activity::~Activity() {
  countWork(0);
  innermostActivity = outer;
  if (outer)
    outer->publishAsLatest();
  else
    latestName = nullptr;
}

void Activity::publishAsLatest() const {
  latestName.store(name, std::memory_order_relaxed);
  latestReachedLine.store(line, std::memory_order_relaxed);
}

/// Lines of included files are ignored, since the user would take them for lines of the main file.
void Activity::setSourceLine(llvm::SMLoc place) {
  Activity *own = innermostActivity;
  if (!own || !own->sources)
    return;
  unsigned file = place.isValid() ? own->sources->FindBufferContainingLoc(place) : 0;
  own->line = file != 0 && file == own->sources->getMainFileID() ? own->sources->FindLineNumber(place, file) : 0;
  own->publishAsLatest();
}

std::string Activity::describeLatest() {
  const char *doing = latestName;
  unsigned reached = latestLine();
  return !doing ? "" : reached == 0 ? doing : doing + (" line " + std::to_string(reached));
}

unsigned Activity::latestLine() {
  return latestName ? latestReachedLine.load() : 0;
}

void Activity::countWork(Work work) {
  activityAccounts().recordTime(innermostActivity ? innermostActivity->name : nullptr, work);
}

void Activity::logTotals() {
  countWork(0);
  activityAccounts().log();
}

} // namespace tenon
