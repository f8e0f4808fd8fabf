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

/// The values that can stand in some place of an event.
struct NumberRange {
  int64_t low = INT64_MIN + 1, high = INT64_MAX;
  std::string family = {}; ///< For the index of a prefix, this is the rest of that prefix.

  static NumberRange of(DataType scalar);
  static NumberRange of(const ProgramVariable &variable);
  bool contains(int64_t value) const { return low <= value && value <= high; }
  bool operator<(const NumberRange &other) const {
    return std::tie(low, high, family) < std::tie(other.low, other.high, other.family);
  }
};

using ValuesByRange = std::map<NumberRange, std::set<int64_t>>;

/// The constants that have a meaning of their own in each range, such as the 0 for "nobody". A variable of that range
/// begins with one and may be read before it is written, gets one, or is compared with one; or an operation returns
/// one.
ValuesByRange specialValuesOf(const ProgramSystem &system);

/// The numbers that the names of one run have got. Ranges that differ only in special values at their ends share them.
/// In other ranges, a name gets the same number where that is free.
class Numbering {
public:
  explicit Numbering(const ValuesByRange &constants) : special(&constants) {}

  /// The number for a value of the log, or none if the value has to be read as it is. An integer of the range stays
  /// itself unless a name has taken it. With `isWanted`, any other value gets a free number. Without, only a string
  /// does, and only in a range that has names. It fails if no number is free.
  llvm::Expected<std::optional<int64_t>> numberOf(const llvm::json::Value &value, const NumberRange &range,
                                                  bool isWanted);
  /// Splits a text into names that have numbers. A rest that is none becomes the last piece. It fails if there are
  /// several ways.
  llvm::Expected<llvm::json::Array> split(llvm::StringRef text, const NumberRange &range);
  /// Until endSurvey(), only the integers that stand for themselves are remembered, so that no name gets one of them.
  void beginSurvey() { isSurveying = true; }
  void endSurvey() { isSurveying = false; }
  /// What the numbers since the last call stand for, as in `2 is "Task-9"`.
  std::string takeOriginals();
  /// The same for the first few names of each range.
  std::vector<std::string> legend() const;
  /// The ranges in which a new name would get another number than at the start of a log.
  std::vector<NumberRange> rangesInUse() const;

private:
  struct Table {
    llvm::StringMap<int64_t> numbers;
    std::map<int64_t, llvm::StringRef> names;
    std::set<int64_t> literals;
    std::set<size_t> lengths; ///< Those of its names.
    uint64_t tried[3] = {};   ///< For each degree of freeValue(), so many values are known to be unfit.

    bool has(int64_t value) const { return names.contains(value) || literals.contains(value); }
  };

  bool isSpecial(int64_t value, const NumberRange &range) const;
  NumberRange withoutSpecialEnds(const NumberRange &range) const;
  std::optional<int64_t> freeValue(llvm::StringRef name, const NumberRange &range);

  const ValuesByRange *special;
  std::map<NumberRange, Table> tables;
  std::vector<std::string> originals;
  bool isSurveying = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_NUMBERING_H
