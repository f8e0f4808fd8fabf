//===- LogTime.cpp - The times of events ----------------------------------===//

#include "LogTime.h"

#include "JsonValues.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MathExtras.h"

#include <charconv>
#include <chrono>

using namespace llvm;

namespace tenon::logs {

static constexpr int64_t Billion = LogTime::Billion, SecondsInMinute = 60, SecondsInHour = 3600;

LogTime LogTime::operator+(const LogTime &duration) const {
  int64_t fraction = billionths + duration.billionths, sum = 0;
  if (AddOverflow(integerPart, duration.integerPart, sum) || AddOverflow(sum, fraction / Billion, sum))
    return {INT64_MAX, Billion - 1};
  return {sum, fraction % Billion};
}

static bool takeDigits(StringRef &text, int64_t &number, size_t most = SIZE_MAX) {
  if (text.empty() || !isDigit(text.front()))
    return false;
  auto [end, error] = std::from_chars(text.begin(), text.take_front(most).end(), number);
  text = text.drop_front(end - text.begin());
  return error == std::errc();
}

static bool takeOneOf(StringRef &text, StringRef characters) {
  bool isThere = !text.empty() && characters.contains(text.front());
  text = text.drop_front(isThere ? 1 : 0);
  return isThere;
}

/// Consumes an optional decimal point and the digits after it, and returns that fraction in billionths.
static int64_t takeFraction(StringRef &text, StringRef points) {
  int64_t billionths = 0;
  if (takeOneOf(text, points))
    for (int64_t weight = Billion / 10, digit = 0; takeDigits(text, digit, 1); weight /= 10)
      billionths += digit * weight;
  return billionths;
}

static bool takeDecimal(StringRef &text, LogTime &time) {
  if (!takeDigits(text, time.integerPart))
    return false;
  time.billionths = takeFraction(text, ".");
  return true;
}

/// Consumes `hh`, `hh:mm` or `hh:mm:ss`, with or without the colons. The last part may have a fraction.
static std::optional<LogTime> takeClockTime(StringRef &text) {
  int64_t parts[3] = {}, count = 0;
  do {
    if (!takeDigits(text, parts[count++], 2))
      return std::nullopt;
  } while (count < 3 && (takeOneOf(text, ":") || (!text.empty() && isDigit(text.front()))));
  auto [hours, minutes, seconds] = parts;
  if (hours > 24 || minutes > 59 || seconds > 60)
    return std::nullopt;
  int64_t billionths = takeFraction(text, ".,") * (count == 1 ? SecondsInHour : count == 2 ? SecondsInMinute : 1);
  LogTime time{hours * SecondsInHour + minutes * SecondsInMinute + seconds + billionths / Billion,
               billionths % Billion};
  return seconds == 60 ? LogTime{time.integerPart - 1, time.billionths + Billion} : time;
}

static std::optional<LogTime> readTimeOfDay(StringRef text) {
  std::optional<LogTime> time = takeClockTime(text);
  if (!time)
    return std::nullopt;
  text = text.ltrim();
  if (int sign = text.starts_with("+") ? 1 : -1; takeOneOf(text, "+-") || text.consume_front("\u2212")) {
    std::optional<LogTime> offset = takeClockTime(text);
    if (!offset)
      return std::nullopt;
    time->integerPart -= sign * offset->integerPart;
  } else if (!takeOneOf(text, "Zz")) {
    return is_contained({"", "UTC", "GMT"}, text) ? time : std::nullopt;
  }
  // Ignore a zone name after the offset, as in Java's `+01:00[Europe/Paris]` and Go's `+0100 CET`.
  return all_of(text.ltrim(), isUpper) || (text.starts_with("[") && text.ends_with("]")) ? time : std::nullopt;
}

/// Consumes a date such as `2026-03-01`, `2026-060` or `2026-W09-7`, with hyphens, slashes or no separators.
static std::optional<std::chrono::sys_days> takeDate(StringRef &text) {
  using namespace std::chrono;
  int64_t yearNumber = 0, first = 0, second = 0;
  if (text.take_while(isDigit).size() < 4 || !takeDigits(text, yearNumber, 4))
    return std::nullopt;
  year theYear(static_cast<int>(yearNumber));
  takeOneOf(text, "-/");
  if (text.take_while(isDigit).size() == 3 && takeDigits(text, first)) {
    sys_days date = sys_days(theYear / January / 1) + days(first - 1);
    return year_month_day(date).year() == theYear ? std::optional(date) : std::nullopt;
  }
  bool isWeek = takeOneOf(text, "W");
  if (!takeDigits(text, first, 2))
    return std::nullopt;
  takeOneOf(text, "-/");
  if (!takeDigits(text, second, 2))
    return std::nullopt;
  if (!isWeek) {
    year_month_day date = theYear / static_cast<int>(first) / static_cast<int>(second);
    return date.ok() ? std::optional(sys_days(date)) : std::nullopt;
  }
  // An ISO week begins on Monday, and belongs to the year of its Thursday.
  sys_days thursday = sys_days(theYear / January / Thursday[1]) + weeks(first - 1);
  bool exists = second >= 1 && second <= 7 && year_month_day(thursday).year() == theYear;
  return exists ? std::optional(thursday + days(second - 4)) : std::nullopt;
}

/// Parses a date with an optional time, which defaults to the beginning of the day.
static std::optional<LogTime> readDate(StringRef text) {
  std::optional<std::chrono::sys_days> date = takeDate(text);
  if (!date || (!text.empty() && !takeOneOf(text, "Tt ")))
    return std::nullopt;
  std::optional<LogTime> time = text.empty() ? LogTime() : readTimeOfDay(text);
  if (time)
    time->integerPart += date->time_since_epoch().count() * LogTime::SecondsInDay;
  return time;
}

static std::optional<LogTime> readNumericTime(StringRef text) {
  bool isNegative = text.consume_front("-");
  LogTime time;
  if (!takeDecimal(text, time) || !text.empty())
    return std::nullopt;
  return isNegative ? LogTime{-time.integerPart - 1, 0} + LogTime{0, Billion - time.billionths} : time;
}

std::optional<ParsedTime> readTime(const json::Value &value) {
  std::string text = plainText(value);
  double number = value.getAsNumber().value_or(0);
  if (value.getAsString() ? (text.contains('e') || text.contains('E')) && to_float(text, number)
                          : value.getAsNumber() && !value.getAsInteger()) {
    char digits[64]; // The shortest representation of the double restores the log's digits.
    auto [end, error] = std::to_chars(digits, std::end(digits), number, std::chars_format::fixed);
    text.assign(digits, error == std::errc() ? end : digits);
  }
  if (std::optional<LogTime> time = readNumericTime(text))
    return ParsedTime{*time};
  if (std::optional<LogTime> time = readDate(text))
    return ParsedTime{*time, ParsedTime::Form::Date};
  // A time of day without a date needs a leading T or colons. `12:30.5` is refused, since it may mean minutes and
  // seconds.
  StringRef rest = text, digits = rest.take_while([](char c) { return isDigit(c) || c == ':'; });
  bool hasFraction = rest.substr(digits.size(), 1).find_first_of(".,") == 0;
  if (takeOneOf(rest, "Tt") || digits.count(':') > (hasFraction ? 1 : 0))
    if (std::optional<LogTime> time = readTimeOfDay(rest))
      return ParsedTime{*time, ParsedTime::Form::TimeOfDay};
  return std::nullopt;
}

std::optional<ParsedTime> readDuration(StringRef text) {
  LogTime time;
  if (!takeDecimal(text, time))
    return std::nullopt;
  if (text.empty())
    return ParsedTime{time};
  for (StringRef unit : {"s", "ms", "us", "ns"}) {
    if (text.ltrim() == unit)
      return ParsedTime{time, ParsedTime::Form::Duration};
    time = {time.integerPart / 1000, (time.integerPart % 1000 * Billion + time.billionths) / 1000};
  }
  return std::nullopt;
}

} // namespace tenon::logs
