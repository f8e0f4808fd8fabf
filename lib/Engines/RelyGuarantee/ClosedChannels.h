//===- ClosedChannels.h - Messages that a contract by itself does not see -===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H

#include "tenon/Lower/Lower.h"

namespace tenon::rely {

/// The copies of a definition that have been checked with their own buffers and threads.
enum class ClosedCopies { Groups, All };

/// A definition by itself has no environment on a channel or operation of which its threads have both ends. So its
/// contract says nothing about a system that gives one a further user. This says so of the first such system, as a
/// clause that can follow "because". It is empty if there is none. It fails if a process cannot be lowered.
Lowered<std::string> whyClosedToOthers(llvm::StringRef definition, ClosedCopies copies, Lowering &lowering);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H
