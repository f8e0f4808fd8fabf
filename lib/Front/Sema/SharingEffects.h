//===- SharingEffects.h - What would change if a buffer were shared -------===//

#ifndef TENON_LIB_FRONT_SEMA_SHARINGEFFECTS_H
#define TENON_LIB_FRONT_SEMA_SHARINGEFFECTS_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/Front/Syntax/Ast.h"

namespace tenon {

/// The model has been read as if the buffers of `channel` were shared. Says in a clause how that may change what its
/// goals or default checks find, or returns an empty text if it does not. The prefixes of a composition, and the
/// labels that name the channel, are left to the caller.
std::string effectOfSharing(const ast::ChannelDefinition &channel, llvm::ArrayRef<const ast::Definition *> definitions,
                            const Model &model);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_SHARINGEFFECTS_H
