//===- LinkDrafts.h - Infers a protocol for each link between parts -------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKDRAFTS_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKDRAFTS_H

#include "Premises.h"

namespace tenon {

/// Drafts contracts with `follows` for the instances in `contractSystem`, which must have no contracts yet. Returns an
/// empty string if none are found within a fixed work limit per instance. The source has not been parsed or checked.
///
/// A *link* is the set of channels between two parts. Each end of a link starts with a protocol that allows nothing
/// (LinkFacts.h). Whenever a premise violates a protocol, the protocol is weakened to allow that run, until all
/// premises hold or a part reaches ERROR. So no two parts are composed. If the goal needs more, each definition also
/// guarantees its behavior under its protocols. Finally, the facts that the proof does not need are dropped from the
/// protocols.
std::string draftLinkProtocols(const SystemWithContracts &contractSystem, const EngineTable &engines,
                               Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKDRAFTS_H
