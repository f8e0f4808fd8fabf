//===- LinkEnds.h - The links of each part --------------------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H

#include "Clauses.h"
#include "LinkFacts.h"

namespace tenon {

/// One end of a link: all channels and operations that connect an instance to the same set of other parts. The labels
/// are those of the instance's definition.
using LinkEnd = std::vector<LabelId>;

/// Returns the channels of each instance, grouped by the parts that they connect it to, directly or through a buffer. A
/// channel that an instance both reads and writes is left out. The groups are ordered by name and direction, and only
/// then by index.
std::vector<std::vector<LinkEnd>> linkEndsOf(llvm::ArrayRef<DefinitionCopy> copies, const LeafNetwork &whole);

/// Returns the messages that pass through a link end in a run of a premise.
std::vector<LinkMessage> messagesThroughLinkEnd(const LinkEnd &end, const DefinitionCopy &copy, const Trace &run,
                                                LabelTable &labels);

/// Adds the protocol of a link as a guarantee and an assumption, as addProtocol() does. Returns false if it has too
/// many states, or the budget runs out.
bool addLinkProtocol(Clauses &clauses, const LinkFacts &link, const LinkEnd &end, const DefinitionCopy &copy,
                     const LeafNetwork &whole, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKENDS_H
