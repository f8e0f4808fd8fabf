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
  std::string family = {}; ///< The name of the family, such as `c` for `c[1..3]`, if this is the range of its indices.

  static NumberRange of(DataType scalar);
  static NumberRange of(const ProgramVariable &variable);
  bool contains(int64_t value) const { return low <= value && value <= high; }
  bool operator<(const NumberRange &other) const {
    return std::tie(low, high, family) < std::tie(other.low, other.high, other.family);
  }
};

using ValuesByRange = std::map<NumberRange, std::set<int64_t>>;

/// Returns the constants that have a special meaning in each range, such as 0 for "nobody". A constant is special if a
/// variable of that range starts with it and may be read before it is written, is assigned it, or is compared with it,
/// or if an operation returns it.
ValuesByRange specialValuesOf(const ProgramSystem &system);

/// Assigns numbers to the names in one run. Ranges that differ only in special values at their ends share one
/// numbering. In other ranges, a name gets the same number if that is free.
class Numbering {
public:
  explicit Numbering(const ValuesByRange &constants) : specialValues(&constants) {}

  /// Returns the number for a logged value, or nullopt if the value must be read literally. An integer in the range
  /// stands for itself unless a name has taken it. With `isWanted`, any other value gets a free number. Otherwise only
  /// a string does, and only in a range that has names. Fails if no number is free.
  llvm::Expected<std::optional<int64_t>> numberOf(const llvm::json::Value &value, const NumberRange &range,
                                                  bool isWanted);
  /// Splits a text into names that have numbers. A remainder that is not such a name becomes the last piece. Fails if
  /// the split is ambiguous.
  llvm::Expected<llvm::json::Array> split(llvm::StringRef text, const NumberRange &range);
  /// Starts a first pass, which only records the integers that stand for themselves, so that no name gets one of them.
  void beginLiteralScan() { isScanningLiterals = true; }
  void endLiteralScan() { isScanningLiterals = false; }
  /// Returns what the numbers used since the last call stand for, as in `2 is "Task-9"`.
  std::string takeLegend();
  /// Returns what the numbers of the first few names of each range stand for.
  std::vector<std::string> legend() const;
  /// Returns the ranges in which a new name would get another number than at the start of a log.
  std::vector<NumberRange> rangesInUse() const;

private:
  struct Table {
    llvm::StringMap<int64_t> numbers;
    std::map<int64_t, llvm::StringRef> names;
    std::set<int64_t> literals;
    std::set<size_t> lengths;      ///< The lengths of the names.
    uint64_t triedPerPass[3] = {}; ///< The number of values known to be unusable, for each pass of freeValue().

    bool has(int64_t value) const { return names.contains(value) || literals.contains(value); }
  };

  bool isSpecial(int64_t value, const NumberRange &range) const;
  NumberRange withoutSpecialEnds(const NumberRange &range) const;
  std::optional<int64_t> freeValue(llvm::StringRef name, const NumberRange &range);

  const ValuesByRange *specialValues;
  std::map<NumberRange, Table> tables;
  std::vector<std::string> numberLegend;
  bool isScanningLiterals = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_NUMBERING_H
