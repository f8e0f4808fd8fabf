//===- tenon/Services/Workspace/ContractDrafts.h - Drafts -----------------===//

#ifndef TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H
#define TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

struct ContractDraft {
  std::string source; ///< A formatted file that the model can include.
  Answer proof;       ///< What `using contracts` says then.
};

/// Drafts contracts for a question that has this answer, reads them back beside the model, and proves the question
/// by them. It costs and fails as draftContracts() does.
llvm::Expected<ContractDraft> provedDraft(Workspace &workspace, const Question &question, const Answer &answer);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_CONTRACTDRAFTS_H
