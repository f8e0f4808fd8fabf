//===- DraftConstants.h - Naming the numbers in drafted contracts ---------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_DRAFTCONSTANTS_H
#define TENON_LIB_SERVICES_WORKSPACE_DRAFTCONSTANTS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Rewrites the numbers in a result of draftProtocols() in terms of the model's constants. It drafts again with two
/// other values of each constant, within a fixed amount of work, and sees which numbers change along with it. With the
/// current values, the text keeps its meaning.
std::string withSymbolicConstants(llvm::StringRef draft, Workspace &workspace, const Question &question);

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_DRAFTCONSTANTS_H
