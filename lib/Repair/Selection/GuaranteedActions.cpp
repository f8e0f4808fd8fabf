//===- GuaranteedActions.cpp - The actions that a contract mentions -------===//

#include "GuaranteedActions.h"

using namespace llvm;

namespace tenon {

bool GuaranteedActions::isGuaranteed(LabelId action) const {
  return any_of(guaranteed, [&](LabelId label) { return faulty.labels->covers(action, label); });
}

bool GuaranteedActions::isOutOfRange(LabelId action) const {
  auto withoutValue = [&](LabelId label) {
    LabelPath path = faulty.labels->path(label);
    return path.back().isNumber() && !faulty.labels->isTagged(label) ? path.drop_back() : LabelPath();
  };
  LabelPath own = withoutValue(action);
  return !own.empty() && !isGuaranteed(action) &&
         count_if(guaranteed, [&](LabelId label) { return withoutValue(label) == own; }) > 1;
}

} // namespace tenon
