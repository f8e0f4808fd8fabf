//===- tenon/Engines/RelyGuarantee/ThreadDrafts.h - Inferred contracts ----===//

#ifndef TENON_ENGINES_RELYGUARANTEE_THREADDRAFTS_H
#define TENON_ENGINES_RELYGUARANTEE_THREADDRAFTS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Reads a text beside the model. If it has no error, this calls `use` with the lowering of both. It returns
/// the numbers of the text's lines that have errors then, which count from 1.
using DraftReader =
    llvm::function_ref<std::vector<unsigned>(llvm::StringRef text, llvm::function_ref<void(Lowering &)> use)>;

/// Whether a system spawns threads, or has components that share variables.
bool hasThreadsToDraft(llvm::StringRef system, const Model &model);

/// Infers contracts for the components of such a system that have none and start no threads. All questions must be
/// about that system. The result is the last text that `proves` has accepted, and is no longer than the model.
///
/// The views of the system (Views/ViewFixpoint.h) show what each thread does, and what the others do meanwhile. The
/// short clauses that are true of these steps are the candidates, of which a proof keeps those that it needs. Messages
/// get protocols from the same views. It fails with a sentence if it finds nothing within a few seconds of work.
llvm::Expected<std::string> draftThreadContracts(llvm::ArrayRef<Question> questions, Lowering &lowering,
                                                 DraftReader read, llvm::function_ref<bool(llvm::StringRef)> proves);

} // namespace tenon

#endif // TENON_ENGINES_RELYGUARANTEE_THREADDRAFTS_H
