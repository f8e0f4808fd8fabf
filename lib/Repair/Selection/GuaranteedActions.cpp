//===- GuaranteedActions.cpp - The actions that a contract mentions -------===//

#include "GuaranteedActions.h"

using namespace llvm;

namespace tenon {

bool GuaranteedActions::isGuaranteed(LabelId action) const {
  return any_of(guaranteeLabels, [&](LabelId label) { return faultySpace.labels->covers(action, label); });
}

bool GuaranteedActions::hasUnguaranteedValue(LabelId action) const {
  auto withoutValue = [&](LabelId label) {
    LabelPath path = faultySpace.labels->path(label);
    return path.back().isNumber() && !faultySpace.labels->isTagged(label) ? path.drop_back() : LabelPath();
  };
  LabelPath own = withoutValue(action);
  return !own.empty() && !isGuaranteed(action) &&
         count_if(guaranteeLabels, [&](LabelId label) { return withoutValue(label) == own; }) > 1;
}

} // namespace tenon
