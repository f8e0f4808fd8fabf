//===- ClosedChannels.h - Channels private to a definition ----------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H

#include "tenon/Lower/Lower.h"

namespace tenon::rely {

/// Which instances of a definition were checked with their own buffers and threads.
enum class ClosedCopies { Groups, All };

/// Explains why a contract does not cover a system, as a phrase that can follow "because", or returns an empty string.
/// An isolated definition has no environment on a channel or operation if its threads have both ends, so its contract
/// says nothing about a system that adds a further user. The first such system is described. Fails if a process cannot
/// be lowered.
Lowered<std::string> whyChannelIsPrivate(llvm::StringRef definition, ClosedCopies copies, Lowering &lowering);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H
