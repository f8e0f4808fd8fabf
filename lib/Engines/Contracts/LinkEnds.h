//===- LinkEnds.h - The links of each part --------------------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H

#include "Clauses.h"
#include "LinkFacts.h"

namespace tenon {

/// One end of a link: the channels and operations that connect a copy to the same other parts, as its definition names
/// them.
using LinkEnd = std::vector<LabelId>;

/// Returns the link ends of each copy. A buffer belongs to the link that it is on, and a channel that a copy uses in
/// both directions belongs to none. The order of the ends does not depend on indices if their names or directions
/// differ.
std::vector<std::vector<LinkEnd>> linkEndsOf(llvm::ArrayRef<Copy> copies, const LeafNetwork &whole);

/// Returns the messages that pass through a link end in a run of a premise.
std::vector<LinkMessage> messagesAt(const LinkEnd &end, const Copy &copy, const Trace &run, LabelTable &labels);

/// Adds the protocol of a link as a guarantee and an assumption, as addProtocol() does. Returns false if it has too
/// many states, or the budget runs out.
bool addLink(Clauses &clauses, const LinkFacts &link, const LinkEnd &end, const Copy &copy, const LeafNetwork &whole,
             const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H
