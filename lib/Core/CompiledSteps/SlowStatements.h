//===- SlowStatements.h - Finding the statement that dominates a search ---===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SLOWSTATEMENTS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SLOWSTATEMENTS_H

#include "tenon/Support/Activity.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Sums the work of the steps that are slow in a single state, and tells Activity if one statement takes more than half
/// of all work.
class SlowStatements {
public:
  /// A step that takes less work is not worth recording.
  static constexpr Work LeastWork = 20'000;

  void add(llvm::SMLoc statement, Work work) { byStatement[statement.getPointer()] += work; }
  bool contains(llvm::SMLoc statement) const { return byStatement.contains(statement.getPointer()); }

  /// Counts the work of all steps.
  void count(Work work) {
    constexpr Work Interval = 100 * WorkPerMillisecond;
    if ((total += work) < nextCheck)
      return;
    nextCheck = total + Interval;
    llvm::SMLoc culprit;
    for (auto [statement, own] : byStatement)
      if (2 * own > total)
        culprit = llvm::SMLoc::getFromPointer(statement);
    Activity::setSourceLine(culprit);
  }

private:
  llvm::DenseMap<const char *, Work> byStatement;
  Work total = 0, nextCheck = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SLOWSTATEMENTS_H
