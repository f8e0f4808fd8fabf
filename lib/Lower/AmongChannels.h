//===- AmongChannels.h - Processes beside the channels of a system --------===//

#ifndef TENON_LIB_LOWER_AMONGCHANNELS_H
#define TENON_LIB_LOWER_AMONGCHANNELS_H

#include "tenon/Lower/ChannelNames.h"

namespace tenon {

/// Of some messages in a composition, returns those whose channel is among the `own` actions of a leaf. They get the
/// names that they have inside of that leaf.
ChannelValues valuesInLeaf(const ChannelValues &values, const SystemLeaf &leaf, const Alphabet &own);

} // namespace tenon

#endif // TENON_LIB_LOWER_AMONGCHANNELS_H
