//===- JoinedChannels.h - Partners that are no environment ------*- C++ -*-===//
//
// An interface covers each environment that takes part in the actions of its subject. A composition can do more: it
// can give the subject's reader another writer, let a message pass without the subject, or replace one of its buffers.
// The subject by itself lacks those steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_JOINEDCHANNELS_H
#define TENON_LIB_ENGINES_INTERFACE_JOINEDCHANNELS_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// Returns the channels, operations and clearings of `subject` that the model uses in a way that no environment can. It
/// looks at each composition and `spawn` that has the subject, or else at the other definitions of the file.
///
/// It lowers the processes that it needs the alphabets of, and fails if that fails. The time for each copy of the
/// subject is linear in the size of the system around it, times the number of the subject's buffers.
Lowered<std::vector<LabelId>> joinedChannels(Lowering &lowering, const InterfaceQuestion &question,
                                             const SystemModel &subject);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_JOINEDCHANNELS_H
