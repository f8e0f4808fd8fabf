//===- DraftText.h - Prints drafted contracts as source -------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_DRAFTTEXT_H
#define TENON_LIB_ENGINES_CONTRACTS_DRAFTTEXT_H

#include "Copies.h"

namespace tenon {

/// The contract of a definition for one list of arguments. Its clauses have the labels of the definition, and no ERROR.
struct DraftedContract {
  std::vector<Value> arguments;
  LtsRef guarantee;
  std::vector<LtsRef> assumptions;
};
using DraftedContracts = llvm::MapVector<llvm::StringRef, std::vector<DraftedContract>>;

/// The source text of some protocols, and the names of those that each definition's contract follows.
struct DraftedProtocols {
  std::string propertySource;
  llvm::StringMap<std::vector<std::string>> protocolsByDefinition;
};

/// Prints one contract for each definition, and the properties that it refers to, under names that the model does not
/// use. Equal properties are printed once. If instances differ only in an index, a parameter expresses it, as in
/// `in[I+1]`. Other differences become an `if`. Returns an empty string if a label has no spelling in FSP.
std::string writeDrafts(const DraftedContracts &drafts, const Model &model, const DraftedProtocols &protocols = {});

/// Prints a deterministic LTS without ERROR as a property. Returns an empty string if a label has no spelling in FSP.
std::string propertyText(const Lts &lts, llvm::StringRef name);
/// Returns the name of a drafted contract's parameter at this position: `I`, `I2`, `I3` and so on.
std::string parameterName(size_t position);
std::string withAllReplaced(llvm::StringRef text, llvm::StringRef old, llvm::StringRef replacement);
/// Prints a value as an argument: `3` or `'red`.
std::string argumentText(const Value &value, const LabelTable &labels);
/// Returns `wanted`, with a number appended if the model or `taken` already has that name. Adds the result to `taken`.
std::string unusedName(const llvm::Twine &wanted, const Model &model, llvm::StringSet<> &taken);
/// Removes the labels that are self-loops in every state of a deterministic LTS, except for those that are `kept`.
Lts withoutSelfLoopLabels(const Lts &lts, llvm::function_ref<bool(LabelId)> kept = {});

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_DRAFTTEXT_H
