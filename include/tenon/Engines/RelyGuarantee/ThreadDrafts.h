//===- tenon/Engines/RelyGuarantee/ThreadDrafts.h - Inferred contracts ----===//

#ifndef TENON_ENGINES_RELYGUARANTEE_THREADDRAFTS_H
#define TENON_ENGINES_RELYGUARANTEE_THREADDRAFTS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// A callback that compiles a text together with the model. If there is no error, it calls `use` with the lowering of
/// both. Returns the 1-based numbers of the lines of `text` that have errors, including any that `use` reports.
using DraftCompiler =
    llvm::function_ref<std::vector<unsigned>(llvm::StringRef text, llvm::function_ref<void(Lowering &)> use)>;

/// Returns true if a system spawns threads, or has components that share variables.
bool hasThreadsToDraft(llvm::StringRef system, const Model &model);

/// Infers contracts for the components that have none and start no threads, in a system for which hasThreadsToDraft()
/// is true. All questions must be about that system. Returns the source text of contracts that `proves` has accepted,
/// which is never longer than the model.
///
/// A thread-modular abstraction of the system (Views/ViewFixpoint.h) shows what each thread does, and what the others
/// do meanwhile. The candidates are the short clauses that hold for these steps, and a proof keeps those that it needs.
/// Protocols for messages come from the same abstraction. Fails with a user-visible message if nothing is found within
/// a few seconds of work.
llvm::Expected<std::string> draftThreadContracts(llvm::ArrayRef<Question> questions, Lowering &lowering,
                                                 DraftCompiler read, llvm::function_ref<bool(llvm::StringRef)> proves);

} // namespace tenon

#endif // TENON_ENGINES_RELYGUARANTEE_THREADDRAFTS_H
