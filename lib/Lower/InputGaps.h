//===- InputGaps.h - What the environment does not send -------------------===//

#ifndef TENON_LIB_LOWER_INPUTGAPS_H
#define TENON_LIB_LOWER_INPUTGAPS_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/ComponentModel.h"

namespace tenon {

/// Lets a communication on this channel take only the inputs that avoid the gapsOf() their types. A partner may send
/// the others, so this is for one whose partner is the environment.
void avoidGapsInInputs(ProgramAction &action, const ChannelModel &channel, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_INPUTGAPS_H
