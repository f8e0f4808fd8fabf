//===- InputGaps.h - Restricting the environment's inputs to enum members -===//

#ifndef TENON_LIB_LOWER_CHANNELS_INPUTGAPS_H
#define TENON_LIB_LOWER_CHANNELS_INPUTGAPS_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/ComponentModel.h"

namespace tenon {

/// Restricts the inputs of a communication so that they avoid gapsOf() their types, the numbers between the members of
/// an enum. Use this only if the sender is the environment, since a component may send such numbers.
void excludeEnumGapsFromInputs(ProgramAction &action, const ChannelModel &channel, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_INPUTGAPS_H
