//===- GuaranteedActions.h - The actions that a contract mentions ---------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H
#define TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H

#include "tenon/Check/Runs/StateSpace.h"

namespace tenon {

/// A definition that is checked alone under its assumptions has no synchronization partners. This class infers from its
/// guarantees which actions the partners would have.
class GuaranteedActions {
public:
  /// `faulty` is the state space of the isolated definition, and must outlive this object. `watched` holds the labels
  /// that the contract's guarantees mention.
  GuaranteedActions(const StateSpace &faulty, const llvm::DenseSet<LabelId> &watched)
      : faultySpace(faulty), guaranteeLabels(watched.begin(), watched.end()) {}

  /// Returns true if a guarantee names the action, or one of its values.
  bool isGuaranteed(LabelId action) const;
  /// Returns true if the guarantees mention several values of the action but not this one, such as `put.0` and `put.1`
  /// for `put.2`. In a whole system, that value would have no partner.
  bool hasUnguaranteedValue(LabelId action) const;

private:
  const StateSpace &faultySpace;
  std::vector<LabelId> guaranteeLabels;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H
