//===- InputGaps.h - Restricting the environment's inputs to enum members -===//

#ifndef TENON_LIB_LOWER_CHANNELS_INPUTGAPS_H
#define TENON_LIB_LOWER_CHANNELS_INPUTGAPS_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/ComponentModel.h"

namespace tenon {

/// Restricts the inputs of a communication to values outside the gapsOf() their types. Use this only if the partner is
/// the environment, since a component may send values in the gaps.
void avoidGapsInInputs(ProgramAction &action, const ChannelModel &channel, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_INPUTGAPS_H
