//===- OwnCopies.h - What prefixes keep apart -----------------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_OWNCOPIES_H
#define TENON_LIB_CHECK_REVIEW_OWNCOPIES_H

#include "SystemActions.h"

namespace tenon {

/// Refuses the channels and providers on which threads cannot meet, because each prefix has its own copy.
void refuseOwnCopies(const SystemActions &actions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_OWNCOPIES_H
