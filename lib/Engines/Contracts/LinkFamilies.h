//===- LinkFamilies.h - One parameterized property for similar links ------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKFAMILIES_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKFAMILIES_H

#include "DraftText.h"
#include "LinkText.h"

namespace tenon {

/// The protocols of a definition with one list of arguments. All its instances list their links in the same order.
struct LinkedInstance {
  std::vector<Value> arguments;
  std::vector<LinkPattern> links;
};
using LinkedDefinitions = llvm::MapVector<llvm::StringRef, std::vector<LinkedInstance>>;

/// Prints one property for all patterns with the same fixed text, with a parameter for each gap whose value differs.
/// The arguments are expressions over the parameters of a contract. Returns nullopt if two instances of a definition
/// need different properties for one link.
std::optional<DraftedProtocols> writeProtocols(const LinkedDefinitions &definitions, const Model &model);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKFAMILIES_H
