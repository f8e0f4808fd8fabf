//===- WorkTally.h - Work that is counted in small amounts ------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_WORKTALLY_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_WORKTALLY_H

#include "tenon/Support/Budget.h"

#include <utility>

namespace tenon {

/// Collects work until it is worth a call of Budget::spend(), and spends the rest when it ends.
class WorkTally {
public:
  explicit WorkTally(const Budget &budget) : budget(budget) {}
  WorkTally(const WorkTally &) = delete;
  WorkTally &operator=(const WorkTally &) = delete;
  ~WorkTally() {
    if (pending != 0)
      budget.spend(pending);
  }

  /// Returns whether the budget had room when it was last asked.
  bool add(Work work) {
    if ((pending += work) >= WorkPerMillisecond / 4)
      reached = budget.spend(std::exchange(pending, 0));
    return reached == Budget::Limit::None;
  }
  Budget::Limit limit() const { return reached; }

private:
  const Budget &budget;
  Work pending = 0;
  Budget::Limit reached = Budget::Limit::None;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_WORKTALLY_H
