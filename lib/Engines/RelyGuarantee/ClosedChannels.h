//===- ClosedChannels.h - Messages that a contract by itself does not see -===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H

#include "tenon/Front/Sema/Model.h"

namespace tenon::rely {

/// The copies of a component that have been checked with their own buffers and threads.
enum class ClosedCopies { Groups, All };

/// A component by itself has no environment on a channel or operation of which it and its threads have both ends. So
/// its contract says nothing about a system in which another thread uses one. This says so of the first such system, as
/// a clause that can follow "because". It is empty if there is none.
std::string whyClosedToOthers(llvm::StringRef component, ClosedCopies copies, const Model &model);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CLOSEDCHANNELS_H
