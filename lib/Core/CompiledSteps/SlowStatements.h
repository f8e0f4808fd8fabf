//===- SlowStatements.h - Finding the statement that dominates a search ---===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SLOWSTATEMENTS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SLOWSTATEMENTS_H

#include "tenon/Support/Activity.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Sums by statement the work of steps that are slow in a single state. If one statement takes more than half of all
/// work, progress messages (Activity.h) name its line.
class SlowStatements {
public:
  static constexpr Work LeastWork = 20'000;

  void add(llvm::SMLoc statement, Work work) { byStatement[statement.getPointer()] += work; }
  bool contains(llvm::SMLoc statement) const { return byStatement.contains(statement.getPointer()); }

  /// Counts work done by any step, and now and then updates the line that progress messages name.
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
