//===- GuaranteedActions.h - The actions that a contract speaks of --------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H
#define TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H

#include "tenon/Check/Runs/StateSpace.h"

namespace tenon {

/// A definition under its assumptions has no partners. Its guarantees tell which actions these would have.
class GuaranteedActions {
public:
  /// `faulty` is the space of the definition, and must outlive this. The guarantees have the labels `watched`.
  GuaranteedActions(const StateSpace &faulty, const llvm::DenseSet<LabelId> &watched)
      : faulty(faulty), guaranteed(watched.begin(), watched.end()) {}

  /// Whether a guarantee names the action, or a value of it.
  bool isGuaranteed(LabelId action) const;
  /// Whether the guarantees name several values of an action, but not this one. In a whole system, such a value would
  /// show by having no partner.
  bool isOutOfRange(LabelId action) const;

private:
  const StateSpace &faulty;
  std::vector<LabelId> guaranteed;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GUARANTEEDACTIONS_H
