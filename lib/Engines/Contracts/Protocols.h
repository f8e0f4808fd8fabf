//===- Protocols.h - A protocol as guarantee and assumption ---------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_PROTOCOLS_H
#define TENON_LIB_ENGINES_CONTRACTS_PROTOCOLS_H

#include "Clauses.h"

namespace tenon {

/// Returns the name that a protocol uses for a channel of a copy, such as `c` for the `c.out` of a buffer's reader.
LabelId channelNameInProtocol(LabelId channel, const DefinitionCopy &copy, const Model &model);

/// Relabels a protocol that mentions a buffered channel `c` with the labels that the buffer's reader has.
Component withReaderLabels(Component protocol, const DefinitionCopy &copy, const Model &model);

/// Reports each action of a protocol for which it is unclear whether the copy sends or receives it.
bool checkDirections(const Component &protocol, llvm::SMRange place, const DefinitionCopy &copy, Lowering &lowering);

/// Adds a protocol as a guarantee and an assumption. Each forbidden step goes to ERROR in one of the two, and is a
/// self-loop in the other. The sender is responsible for a message. The caller is responsible for a call that is
/// forbidden whatever it returns, and the provider for any other call.
///
/// So the assumption of one end is the guarantee of the other. Proofs do not depend on that, since they treat both like
/// any other clauses.
void addProtocol(Clauses &clauses, const Component &protocol, const DefinitionCopy &copy);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_PROTOCOLS_H
