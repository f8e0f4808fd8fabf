//===- tenon/Services/Workspace/ContractDrafts.h - Drafting and proving contracts -===//

#ifndef TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H
#define TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

struct ContractDraft {
  std::string source;             ///< A formatted file that the model can include.
  std::vector<Answer> proofs;     ///< The answer to each question when it is asked `using contracts` with the draft.
  std::vector<std::string> notes; ///< A note for each contract that fails as a goal by itself.
};

/// Drafts contracts for the questions, parses them together with the model, and proves all questions with them.
/// `answer` is the answer to the first question. Costs and errors are those of draftContracts().
llvm::Expected<ContractDraft> draftAndProveContracts(Workspace &workspace, llvm::ArrayRef<Question> questions,
                                                     const Answer &answer);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H
