//===- Timeline.cpp - One scale for the times of merged logs --------------===//
//
// Times of day have two interpretations: either all are on the same day, or the logs start after the longest gap on the
// 24-hour clock and run past midnight. The line order of each file decides between them, because timestamps never
// decrease by much. If both fit equally well, and the second gives the shorter span, the logs are refused as ambiguous.
//
//===----------------------------------------------------------------------===//

#include "Timeline.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::logs {

/// The greatest decrease between consecutive times of day that is not taken as passing midnight.
static constexpr int64_t MaxSameDayDecrease = LogTime::SecondsInDay / 4;

bool Timeline::seemsToPassMidnight(LogTime before, const ParsedTime &after) {
  return after.form == ParsedTime::Form::TimeOfDay && before.integerPart - after.time.integerPart > MaxSameDayDecrease;
}

void Timeline::add(size_t source, const ParsedTime &written) {
  if (written.form == ParsedTime::Form::TimeOfDay)
    secondsOfDayBySource[source].push_back(written.time.integerPart);
  if (written.time.billionths >= LogTime::Billion)
    secondsBeforeLeapSeconds.insert(written.time.integerPart);
}

LogTime Timeline::toCommonScale(LogTime time) const {
  auto unwrapped = [&](int64_t second) {
    return overnightStartSecond ? mod(second - *overnightStartSecond, LogTime::SecondsInDay) : second;
  };
  int64_t whole = unwrapped(time.integerPart);
  int64_t leaps = count_if(secondsBeforeLeapSeconds, [&](int64_t second) { return unwrapped(second) < whole; });
  return LogTime{whole, time.billionths} + LogTime{leaps};
}

int64_t Timeline::largestTimeDecrease() const {
  int64_t longest = 0;
  for (const std::vector<int64_t> &seconds : make_second_range(secondsOfDayBySource))
    for (auto [before, after] : zip(seconds, drop_begin(seconds)))
      longest = std::max(longest, toCommonScale({before}).integerPart - toCommonScale({after}).integerPart);
  return longest;
}

Error Timeline::resolveMidnight() {
  std::set<int64_t> written, onClock; // `onClock` has the times modulo one day, since a zone offset can cross midnight.
  for (const std::vector<int64_t> &seconds : make_second_range(secondsOfDayBySource))
    for (int64_t second : seconds) {
      written.insert(second);
      onClock.insert(mod(second, LogTime::SecondsInDay));
    }
  if (written.empty())
    return Error::success();
  int64_t longestPause = 0, afterPause = 0, previous = *onClock.rbegin() - LogTime::SecondsInDay;
  for (int64_t second : onClock)
    if (int64_t pause = second - std::exchange(previous, second); pause > longestPause)
      std::tie(longestPause, afterPause) = std::pair(pause, second);
  int64_t shortestSpan = LogTime::SecondsInDay - longestPause, stepBack = largestTimeDecrease();
  bool isClear = true;
  if (shortestSpan < *written.rbegin() - *written.begin()) {
    overnightStartSecond = afterPause;
    int64_t overnightStepBack = largestTimeDecrease();
    isClear = overnightStepBack != stepBack;
    if (overnightStepBack > stepBack)
      overnightStartSecond.reset();
    else
      stepBack = overnightStepBack;
  }
  if (!isClear || stepBack > MaxSameDayDecrease)
    return problem("the times of day may pass midnight, and do not show which events belong to the next day; write "
                   "them with their dates, or merge the logs without times");
  return Error::success();
}

} // namespace tenon::logs
