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
  /// The times of each source have to come in the order of its lines.
  void add(size_t source, const WrittenTime &written);
  /// Decides whether the times of day pass midnight, in time n log n. It fails if they leave that in doubt.
  llvm::Error finish();
  /// Returns the place of a time that was added. Call it after finish().
  LogTime placeOf(LogTime time) const;

  /// Says whether a time that is less than the one before it is likely to belong to the next day.
  static bool seemsToPassMidnight(LogTime before, const WrittenTime &after);

private:
  int64_t longestStepBack() const;

  std::map<size_t, std::vector<int64_t>> secondsOfDay; ///< By source.
  std::set<int64_t> secondsBeforeLeaps;
  std::optional<int64_t> firstSecond; ///< If the logs pass midnight, they begin at this time of day.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_TIMELINE_H
