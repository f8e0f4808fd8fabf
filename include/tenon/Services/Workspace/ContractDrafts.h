//===- tenon/Services/Workspace/ContractDrafts.h - Drafting and proving contracts -===//

#ifndef TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H
#define TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

struct ContractDraft {
  std::string source;         ///< The drafted contracts, as a formatted file that the model can include.
  std::vector<Answer> proofs; ///< The answer to each question when it is asked `using contracts` with the draft.
  std::vector<std::string>
      notes; ///< A note for each contract that supports the proof, but fails when checked as a standalone goal.
};

/// Infers contracts for the questions, parses them together with the model, and proves all questions with them.
/// `answer` is the answer to the first question. See draftContracts() for the running time and the possible errors.
llvm::Expected<ContractDraft> draftAndProveContracts(Workspace &workspace, llvm::ArrayRef<Question> questions,
                                                     const Answer &answer);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H
