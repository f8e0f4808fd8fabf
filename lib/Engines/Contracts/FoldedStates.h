//===- FoldedStates.h - States that differ only in a value ----------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_FOLDEDSTATES_H
#define TENON_LIB_ENGINES_CONTRACTS_FOLDEDSTATES_H

#include "tenon/Core/Lts/Lts.h"

namespace tenon {

/// Prints a property in which states that differ only in a value become one indexed local process, as in `In[v:0..3] =
/// (out[v] -> P)`. Returns an empty string if there are no such states. The LTS must be deterministic, have neither
/// ERROR nor unreachable states, and use only labels that FSP can spell.
std::string foldedPropertyText(const Lts &lts, llvm::StringRef name);

/// Returns the term plus an offset as text: `v+1`, `v-1` or `v`.
std::string withOffset(const std::string &term, int64_t offset);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_FOLDEDSTATES_H
