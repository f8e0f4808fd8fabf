//===- LinkEnds.h - The links of each part --------------------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H

#include "Clauses.h"
#include "LinkFacts.h"

namespace tenon {

/// One end of a link: the channels and operations that connect a copy to the same other parts, as its definition names
/// them.
using LinkEnd = std::vector<LabelId>;

/// Returns the link ends of each copy. A buffer is part of the link that passes through it. A channel that a copy uses
/// in both directions belongs to no link. The ends are ordered by name and direction, and only then by index.
std::vector<std::vector<LinkEnd>> linkEndsOf(llvm::ArrayRef<Copy> copies, const LeafNetwork &whole);

/// Returns the messages that pass through a link end in a run of a premise.
std::vector<LinkMessage> messagesAt(const LinkEnd &end, const Copy &copy, const Trace &run, LabelTable &labels);

/// Adds the protocol of a link as a guarantee and an assumption, as addProtocol() does. Returns false if it has too
/// many states, or the budget runs out.
bool addLinkProtocol(Clauses &clauses, const LinkFacts &link, const LinkEnd &end, const Copy &copy,
                     const LeafNetwork &whole, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H
