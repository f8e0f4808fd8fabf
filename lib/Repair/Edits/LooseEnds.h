//===- LooseEnds.h - What a model uses but never supplies -----------------===//

#ifndef TENON_LIB_REPAIR_EDITS_LOOSEENDS_H
#define TENON_LIB_REPAIR_EDITS_LOOSEENDS_H

#include "SystemCode.h"

namespace tenon {

/// Finds the channels that have only one end, and the variables that keep their initial value. Each is a sign that a
/// statement of this definition is missing.
class LooseEnds {
public:
  LooseEnds(const SystemCode &system, const Outline &own);

  /// Whether a new step receives what nobody receives, or stores to a variable that nothing changes.
  bool isTiedBy(const StepForm &step) const;
  /// Whether a new step sends what nobody sends. That is a weaker sign, because inputs come from outside in this way.
  bool isSuppliedBy(const StepForm &step) const;

private:
  std::set<llvm::StringRef> unreceived, unsent, unchanged;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_LOOSEENDS_H
