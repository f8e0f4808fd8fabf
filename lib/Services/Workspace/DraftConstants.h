//===- DraftConstants.h - Naming the numbers in drafted contracts ---------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_DRAFTCONSTANTS_H
#define TENON_LIB_SERVICES_WORKSPACE_DRAFTCONSTANTS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Rewrites the numbers in contracts from draftProtocols() in terms of the model's constants, such as `3` to `N-1` for
/// N = 4. To find the linear relations, it drafts the contracts again with two other values of each constant, within a
/// fixed work limit. The result is equivalent to `draft` for the constants' current values.
std::string withSymbolicConstants(llvm::StringRef draft, Workspace &workspace, const Question &question);

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_DRAFTCONSTANTS_H
