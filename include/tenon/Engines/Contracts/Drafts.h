//===- tenon/Engines/Contracts/Drafts.h - Contract synthesis --------------===//

#ifndef TENON_ENGINES_CONTRACTS_DRAFTS_H
#define TENON_ENGINES_CONTRACTS_DRAFTS_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

struct DraftedText {
  std::string source;
  bool hasProtocols = false; ///< True if the source comes from draftProtocols().
};

/// Infers a protocol for each link (the channels between two parts) of a system without contracts, with limited work
/// and without composing two parts. Returns the source of contracts with `follows`, or an empty string. The source has
/// not been parsed or checked.
std::string draftProtocols(const Question &question, const EngineTable &engines, Lowering &lowering);

/// Returns the source of contracts that prove a question together with the model's own contracts, or empty source if
/// those suffice. `answer` is any method's answer to the question. `proves` must parse a text together with the model
/// and try the proof; the result is the last text that it accepted.
///
/// Tries these sources of contracts in order, each with a fixed work limit:
/// - Protocols for the links between parts.
/// - The assumptions in `answer`, if each describes an instance of a definition.
/// - If those fail or are long, assumptions that the n-way circular rule (CircularAssumptions.h) finds for the
///   processes and operands of the system.
///
/// If the model has contracts, only the n-way rule is tried, on the instances that refute counterexamples of the final
/// premise. Fails with a user-visible message if contracts do not apply, or none are found.
llvm::Expected<DraftedText> draftContracts(const Question &question, const Answer &answer, const EngineTable &engines,
                                           Lowering &lowering, llvm::function_ref<bool(llvm::StringRef)> proves);

} // namespace tenon

#endif // TENON_ENGINES_CONTRACTS_DRAFTS_H
