//===- ClosedChannels.h - Channels private to a definition ----------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H

#include "tenon/Lower/Lower.h"

namespace tenon::rely {

/// Says which instances of a definition were checked together with their own buffers: only those with several threads,
/// or all.
enum class InstancesWithOwnBuffers { OnlyMultiThreaded, All };

/// Explains why a contract does not cover some system of the model, as a phrase that can follow "because", or returns
/// an empty string. If a definition's threads have both ends of a channel or operation, it is checked without an
/// environment on that channel. Its contract then says nothing about a system that adds another user. Fails if a
/// process cannot be lowered.
Lowered<std::string> whyChannelIsPrivate(llvm::StringRef definition, InstancesWithOwnBuffers copies,
                                         Lowering &lowering);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H
