//===- Timeline.h - One scale for the times of merged logs ----------------===//

#ifndef TENON_LIB_SERVICES_LOGS_TIMELINE_H
#define TENON_LIB_SERVICES_LOGS_TIMELINE_H

#include "LogTime.h"

#include <map>
#include <set>
#include <vector>

namespace tenon::logs {

/// Puts the timestamps of merged logs on one scale. It accounts for times of day that wrap around at midnight, and for
/// leap seconds.
class Timeline {
public:
  /// Adds a timestamp. The timestamps of each source must be added in the order of its lines.
  void add(size_t source, const ParsedTime &written);
  /// Decides whether the times of day pass midnight, in O(n log n) time. Fails if that is ambiguous.
  llvm::Error resolveMidnight();
  /// Maps a timestamp that has been added to the common scale. Call it after resolveMidnight().
  LogTime toCommonScale(LogTime time) const;

  /// Returns true if a time that is less than its predecessor is likely to belong to the next day.
  static bool seemsToPassMidnight(LogTime before, const ParsedTime &after);

private:
  int64_t largestTimeDecrease() const;

  std::map<size_t, std::vector<int64_t>>
      secondsOfDayBySource; ///< The times of day of each log file, in seconds and in line order.
  std::set<int64_t> secondsBeforeLeapSeconds;
  std::optional<int64_t> overnightStartSecond; ///< The time of day at which the logs begin, if they pass midnight.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_TIMELINE_H
