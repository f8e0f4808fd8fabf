//===- SlowStatements.h - Finding the statement that dominates a search ---===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SLOWSTATEMENTS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SLOWSTATEMENTS_H

#include "tenon/Support/Activity.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Sums by statement the work of steps that are slow in a single state. If one statement takes more than half of all
/// work, progress messages (Activity.h) name its line.
class SlowStatements {
public:
  void addStatementWork(llvm::SMLoc statement, Work work) { workByStatement[statement.getPointer()] += work; }
  bool contains(llvm::SMLoc statement) const { return workByStatement.contains(statement.getPointer()); }

  /// Counts work done by any step, and now and then updates the line that progress messages name.
  void addTotalWork(Work work) {
    if ((totalWork += work) < workAtNextCheck)
      return;
    workAtNextCheck = totalWork + tuning::SlowStatementCheckInterval;
    llvm::SMLoc culprit;
    for (auto [statement, own] : workByStatement)
      if (2 * own > totalWork)
        culprit = llvm::SMLoc::getFromPointer(statement);
    Activity::setSourceLine(culprit);
  }

private:
  llvm::DenseMap<const char *, Work> workByStatement;
  Work totalWork = 0, workAtNextCheck = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SLOWSTATEMENTS_H
