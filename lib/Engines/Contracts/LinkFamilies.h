//===- LinkFamilies.h - One parameterized property for similar links ------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKFAMILIES_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKFAMILIES_H

#include "DraftText.h"
#include "LinkText.h"

namespace tenon {

/// The protocols of a definition with one list of arguments. All instances of a definition list their links in the same
/// order.
struct InstanceProtocols {
  std::vector<Value> arguments;
  std::vector<LinkPattern> linkPatterns;
};
using ProtocolsByDefinition = llvm::MapVector<llvm::StringRef, std::vector<InstanceProtocols>>;

/// Prints one parameterized property for all protocols whose text differs only in numbers and channel names
/// (LinkPattern). Each contract passes it expressions over its own parameters, as in `Link(I+1)`. Returns nullopt if
/// two instances of a definition need different properties for one link.
std::optional<DraftedProtocols> writeProtocols(const ProtocolsByDefinition &definitions, const Model &model);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKFAMILIES_H
