//===- FoldedStates.h - States that differ only in a value ----------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_FOLDEDSTATES_H
#define TENON_LIB_ENGINES_CONTRACTS_FOLDEDSTATES_H

#include "tenon/Core/Lts/Lts.h"

namespace tenon {

/// Writes a property in which states that do the same with different values are one local process with an index, as in
/// `In[v:0..3] = (out[v] -> P)`. The result is empty if there are no such states. The LTS must be deterministic,
/// without ERROR and unreachable states, and have only labels that FSP can spell.
std::string foldedPropertyText(const Lts &lts, llvm::StringRef name);

/// `v+1`, `v-1` or `v`.
std::string withOffset(const std::string &term, int64_t offset);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_FOLDEDSTATES_H
