//===- GuaranteedActions.h - The actions that a contract mentions ---------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H
#define TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H

#include "tenon/Check/Runs/StateSpace.h"

namespace tenon {

/// A definition that is checked alone under its assumptions has no synchronization partners. This class infers from its
/// guarantees which actions the partners would have.
class GuaranteedActions {
public:
  /// `faulty` is the definition's state space, and must outlive this. `watched` holds the labels of the guarantees.
  GuaranteedActions(const StateSpace &faulty, const llvm::DenseSet<LabelId> &watched)
      : faulty(faulty), guaranteed(watched.begin(), watched.end()) {}

  /// Returns true if a guarantee names the action, or one of its values.
  bool isGuaranteed(LabelId action) const;
  /// Returns true if the guarantees name several values of the action, but not this one. In a whole system, such a
  /// value would have no partner.
  bool isOutOfRange(LabelId action) const;

private:
  const StateSpace &faulty;
  std::vector<LabelId> guaranteed;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H
