//===- DraftProtocols.h - Infers the message protocols of threads ---------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H

#include "DraftAtoms.h"

namespace tenon::rely {

/// How much an inferred protocol says about a thread's messages, from least to most.
enum class ProtocolDetail {
  None,
  MessageSet,          ///< The protocol lists the messages that occur on each channel.
  OrderPerChannel,     ///< The protocol also gives the order of the messages on each channel.
  OrderAcrossChannels, ///< The protocol gives the order of the messages across all channels of a thread.
};

struct DraftedProtocols {
  std::string sourceText; ///< The source text of the protocols, as FSP properties. Equal protocols appear once.
  llvm::StringMap<std::string>
      namesByDefinition; ///< Maps a definition to the comma-separated names of the protocols that it follows, if any.
};

/// Infers the protocols that the threads follow in the thread-modular abstraction. Returns nullopt if a protocol has
/// more than tuning::MaxInferredProtocolStates states, or the budget runs out.
std::optional<DraftedProtocols> inferProtocols(const SystemWithViews &system, ProtocolDetail detail, const Model &model,
                                               const Budget &budget);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTPROTOCOLS_H
