//===- OwnCopies.h - Channels that prefixes duplicate by mistake ----------===//

#ifndef TENON_LIB_CHECK_REVIEW_OWNCOPIES_H
#define TENON_LIB_CHECK_REVIEW_OWNCOPIES_H

#include "SystemActions.h"

namespace tenon {

/// Reports an error for each channel or provider through which threads cannot communicate, because each prefix has its
/// own copy.
void refusePerPrefixCopies(const SystemActions &actions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_OWNCOPIES_H
