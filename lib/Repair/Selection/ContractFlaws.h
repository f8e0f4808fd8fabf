//===- ContractFlaws.h - Ways to keep a contract that help nobody ---------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CONTRACTFLAWS_H
#define TENON_LIB_REPAIR_SELECTION_CONTRACTFLAWS_H

#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// A definition can always keep its contract by doing less, or by doing something of which it does not speak. In a
/// whole system its partners would then wait in vain. Here they are missing, so these ways are counted as flaws.
class ContractFlaws {
public:
  /// `faulty` is the space of the `system`, and must outlive this. The guarantees have the labels `watched`.
  ContractFlaws(llvm::StringRef system, const StateSpace &faulty, const llvm::DenseSet<LabelId> &watched,
                Lowering &lowering);

  /// Whether a guarantee names the action, or a value of it.
  bool isGuaranteed(LabelId action) const;
  /// Whether the guarantees name several values of an action, but not this one. In a whole system, such a value would
  /// show by having no partner.
  bool isOutOfRange(LabelId action) const;
  unsigned count(const Revision &revision, const Behavior &after) const;

private:
  const StateSpace &faulty;
  std::vector<LabelId> guaranteed;
  Behavior::Names assigned; ///< Some statement stores into each of these variables.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CONTRACTFLAWS_H
