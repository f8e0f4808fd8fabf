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
  void add(size_t source, const WrittenTime &written);
  /// Decides whether the times of day pass midnight, in O(n log n) time. Fails if that is ambiguous.
  llvm::Error finish();
  /// Maps a timestamp that has been added to the common scale. Call it after resolveMidnight().
  LogTime placeOf(LogTime time) const;

  /// Returns true if a time that is less than its predecessor is likely to belong to the next day.
  static bool seemsToPassMidnight(LogTime before, const WrittenTime &after);

private:
  int64_t longestStepBack() const;

  std::map<size_t, std::vector<int64_t>> secondsOfDay; ///< The times of day of each log file, in seconds and in line order.
  std::set<int64_t> secondsBeforeLeaps;
  std::optional<int64_t> firstSecond; ///< The time of day at which the logs begin, if they pass midnight.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_TIMELINE_H
