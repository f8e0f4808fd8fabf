//===- OwnCopies.h - Channels that prefixes duplicate by mistake ----------===//

#ifndef TENON_LIB_CHECK_REVIEW_OWNCOPIES_H
#define TENON_LIB_CHECK_REVIEW_OWNCOPIES_H

#include "SystemActions.h"

namespace tenon {

/// Reports an error for each channel, or component with operations, that threads seem meant to share, but of which each
/// prefix has its own copy. In `t[1..2]:Worker`, for example, a channel `c` becomes `t.1.c` and `t.2.c`.
void refusePerPrefixCopies(const SystemActions &actions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_OWNCOPIES_H
