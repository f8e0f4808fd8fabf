//===- Numbering.h - Numbers for the names in a log -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_NUMBERING_H
#define TENON_LIB_SERVICES_LOGS_NUMBERING_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Core/Program/ProgramSystem.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/Support/JSON.h"

#include <map>
#include <set>

namespace tenon::logs {

/// The range of values that one field of an event can take.
struct NumberRange {
  int64_t low = INT64_MIN + 1, high = INT64_MAX;
  std::string familyName = {}; ///< If the range indexes components or labels, their name, such as `c` for `c[1..3]`.

  static NumberRange of(DataType scalar);
  static NumberRange of(const ProgramVariable &variable);
  bool contains(int64_t value) const { return low <= value && value <= high; }
  bool operator<(const NumberRange &other) const {
    return std::tie(low, high, familyName) < std::tie(other.low, other.high, other.familyName);
  }
};

using ValuesByRange = std::map<NumberRange, std::set<int64_t>>;

/// Returns the constants that have a special meaning in each range, such as 0 for "nobody". A constant is special if it
/// is assigned to or compared with a variable of that range, if it is the initial value of such a variable and may be
/// read, or if an operation returns it.
ValuesByRange specialValuesOf(const ProgramSystem &system);

/// Implements `--number`: maps the strings in one run's log, such as "Task-9", to integers in the model's ranges.
/// Ranges that differ only in special values at their ends, such as 1..3 and 0..3 with 0 for "nobody", share one
/// mapping. Across other ranges, a string keeps its number if that is free.
class Numbering {
public:
  explicit Numbering(const ValuesByRange &constants) : specialValues(&constants) {}

  /// Returns the number for a logged value, or nullopt if the value must be read literally. An integer in the range
  /// keeps its value unless a string already has that number. With `isInNumberedField`, any other value gets a free
  /// number. Otherwise only a string does, and only if it or another string in this range has a number. Fails if none
  /// is free.
  llvm::Expected<std::optional<int64_t>> numberOf(const llvm::json::Value &value, const NumberRange &range,
                                                  bool isInNumberedField);
  /// Splits a text into a concatenation of strings that already have numbers, such as "ab" into "a" and "b". An unknown
  /// remainder becomes the last piece. Fails if the split is ambiguous.
  llvm::Expected<llvm::json::Array> splitIntoKnownNames(llvm::StringRef text, const NumberRange &range);
  /// Starts a first pass over the log, which only records its literal integers, so that no string gets one of them.
  void beginLiteralScan() { isScanningLiterals = true; }
  void endLiteralScan() { isScanningLiterals = false; }
  /// Returns the original strings of the numbers used since the last call, as in `2 is "Task-9"`.
  std::string takeLegend();
  /// Returns one line for each range, which lists its first few numbers with their original strings.
  std::vector<std::string> legend() const;
  /// Returns the ranges in which some numbers are taken, so that a new string would be numbered differently than in a
  /// fresh log.
  std::vector<NumberRange> rangesInUse() const;

private:
  struct Table {
    llvm::StringMap<int64_t> numberOfName;
    std::map<int64_t, llvm::StringRef> nameOfNumber;
    std::set<int64_t> literalNumbers;
    std::set<size_t> nameLengths; ///< The distinct lengths of the numbered strings, for splitIntoKnownNames().
    uint64_t triedCountPerPass[3] =
        {}; ///< For each pass of pickFreeNumber(), how many candidate numbers it has already ruled out.

    bool isUsed(int64_t value) const { return nameOfNumber.contains(value) || literalNumbers.contains(value); }
  };

  bool isSpecial(int64_t value, const NumberRange &range) const;
  NumberRange withoutSpecialEnds(const NumberRange &range) const;
  std::optional<int64_t> pickFreeNumber(llvm::StringRef name, const NumberRange &range);

  const ValuesByRange *specialValues;
  std::map<NumberRange, Table> tableOfRange;
  std::vector<std::string> pendingLegend;
  bool isScanningLiterals = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_NUMBERING_H
