//===- DraftProtocols.h - The messages of threads as protocols ------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H

#include "DraftAtoms.h"

namespace tenon::rely {

/// How much a protocol says, from less to more.
enum class ProtocolDetail {
  None,
  Values, ///< Which messages a channel has.
  Order,  ///< In which order they come.
  Joint,  ///< The same for all channels of a thread together.
};

struct DraftedProtocols {
  std::string properties;                ///< Their source. Equal ones are written once.
  llvm::StringMap<std::string> followed; ///< The list of names for each definition that has any.
};

/// The protocols that the threads of the views follow. There are none if one has many states, or if the budget ends.
std::optional<DraftedProtocols> protocolsOf(const ViewedSystem &system, ProtocolDetail detail, const Model &model,
                                            const Budget &budget);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H
