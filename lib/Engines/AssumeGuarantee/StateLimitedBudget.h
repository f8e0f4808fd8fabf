//===- StateLimitedBudget.h - A growing state limit for alternating methods -===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_STATELIMITEDBUDGET_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_STATELIMITEDBUDGET_H

#include "tenon/Support/Budget.h"

#include <algorithm>

namespace tenon {

class StateLimitedBudget : public Budget {
public:
  StateLimitedBudget(const Budget &outer, uint64_t allowance) {
    inherit(outer);
    setMaxStates(std::min(allowance, outer.stateLimit()));
    onProgress = outer.onProgress;
    onProofProgress = outer.onProofProgress;
  }
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_STATELIMITEDBUDGET_H
