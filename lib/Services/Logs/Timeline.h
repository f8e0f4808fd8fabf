//===- Timeline.h - One scale for the times of merged logs ----------------===//

#ifndef TENON_LIB_SERVICES_LOGS_TIMELINE_H
#define TENON_LIB_SERVICES_LOGS_TIMELINE_H

#include "LogTime.h"

#include <map>
#include <set>
#include <vector>

namespace tenon::logs {

/// Makes written times comparable. Times of day start again at midnight, and a leap second delays all later times.
class Timeline {
public:
  /// Adds a timestamp. Those of each source must come in the order of its lines.
  void add(size_t source, const WrittenTime &written);
  /// Decides whether the times of day pass midnight, in O(n log n) time. Fails if that is ambiguous.
  llvm::Error finish();
  /// Maps an added time to the common scale. Call it after finish().
  LogTime placeOf(LogTime time) const;

  /// Returns true if a time that is less than its predecessor is likely to belong to the next day.
  static bool seemsToPassMidnight(LogTime before, const WrittenTime &after);

private:
  int64_t longestStepBack() const;

  std::map<size_t, std::vector<int64_t>> secondsOfDay; ///< By source.
  std::set<int64_t> secondsBeforeLeaps;
  std::optional<int64_t> firstSecond; ///< The time of day at which the logs begin, if they pass midnight.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_TIMELINE_H
