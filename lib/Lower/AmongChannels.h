//===- AmongChannels.h - Processes beside the channels of a system --------===//

#ifndef TENON_LIB_LOWER_AMONGCHANNELS_H
#define TENON_LIB_LOWER_AMONGCHANNELS_H

#include "tenon/Lower/ChannelNames.h"
#include "tenon/Lower/SystemParts.h"

namespace tenon {

/// Of some messages in a composition, returns those whose channel is among the `own` actions of a leaf. They get the
/// names that they have inside of that leaf.
ChannelValues valuesInLeaf(const ChannelValues &values, const SystemLeaf &leaf, const Alphabet &own);

/// Lets the plain actions of a specification's parts stand for the `outer` messages, whose channels only the system has
/// that it watches.
Lowered<SystemParts> withOuterValues(SystemParts parts, const SystemModel &specification, const ChannelValues &outer,
                                     Lowering &lowering);

/// Gives a program the event `value`, which it then does wherever it does `event`.
void addValueOfEvent(Program &program, LabelId event, LabelId value);

} // namespace tenon

#endif // TENON_LIB_LOWER_AMONGCHANNELS_H
