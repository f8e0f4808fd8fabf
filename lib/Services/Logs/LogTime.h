//===- LogTime.h - The times of events ------------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGTIME_H
#define TENON_LIB_SERVICES_LOGS_LOGTIME_H

#include "llvm/Support/JSON.h"

#include <compare>

namespace tenon::logs {

/// A moment or a duration, exact to nine decimal places.
struct LogTime {
  static constexpr int64_t Billion = 1'000'000'000, SecondsInDay = 86400;

  int64_t integerPart = 0;
  int64_t billionths = 0; ///< The fraction, never negative. A leap second is stored as the previous second with a
                          ///< fraction of at least Billion.

  auto operator<=>(const LogTime &) const = default;
  /// Adds a duration, saturating at the greatest time.
  LogTime operator+(const LogTime &duration) const;
};

struct ParsedTime {
  /// The unit of a plain Number is unknown. The other forms count seconds.
  enum class Form { Number, Duration, TimeOfDay, Date };
  LogTime time;
  Form form = Form::Number;
};

/// Reads a number, a time of day such as `14:37:20.5`, or a date with a time in any form of ISO 8601. A time is in UTC
/// unless it has an offset. std::chrono::parse() cannot do this: it refuses leap seconds, `24:00` and decimal commas.
std::optional<ParsedTime> readTime(const llvm::json::Value &value);
/// Reads a number that is not negative, and that may have the unit s, ms, us or ns.
std::optional<ParsedTime> readDuration(llvm::StringRef text);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGTIME_H
