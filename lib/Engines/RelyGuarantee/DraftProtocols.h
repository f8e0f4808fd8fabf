//===- DraftProtocols.h - The messages of threads as protocols ------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H

#include "DraftAtoms.h"

namespace tenon::rely {

/// How much a protocol says, from less to more.
enum class ProtocolDetail {
  None,
  Values, ///< A protocol says which messages a channel has.
  Order,  ///< It also gives their order on each channel.
  Joint,  ///< It gives the order across all channels of a thread.
};

struct DraftedProtocols {
  std::string properties;                ///< The source of the protocols. Equal ones appear once.
  llvm::StringMap<std::string> followed; ///< The list of protocol names for each definition that has any.
};

/// Returns the protocols that the threads in the views follow, or nullopt if one has many states or the budget runs
/// out.
std::optional<DraftedProtocols> protocolsOf(const SystemWithViews &system, ProtocolDetail detail, const Model &model,
                                            const Budget &budget);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H
