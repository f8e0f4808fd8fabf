//===- tenon/Services/Workspace/ContractDrafts.h - Drafts -----------------===//

#ifndef TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H
#define TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

struct ContractDraft {
  std::string source;             ///< A formatted file that the model can include.
  std::vector<Answer> proofs;     ///< What `using contracts` says then, to each question.
  std::vector<std::string> notes; ///< They name each contract that fails as a goal by itself.
};

/// Drafts contracts for questions of which the first has this answer, reads them back beside the model, and proves all
/// by them. It costs and fails as draftContracts() does.
llvm::Expected<ContractDraft> provedDraft(Workspace &workspace, llvm::ArrayRef<Question> questions,
                                          const Answer &answer);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H
