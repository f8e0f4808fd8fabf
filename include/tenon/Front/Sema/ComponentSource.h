//===- tenon/Front/Sema/ComponentSource.h - Queries on a component's source -===//

#ifndef TENON_FRONT_SEMA_COMPONENTSOURCE_H
#define TENON_FRONT_SEMA_COMPONENTSOURCE_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns true if the component's alphabet extension can match the label, assuming that indices may have any value.
/// Reads Model::source, in time linear in the number of definitions and the size of the extension.
bool mayBeInAlphabetExtension(LabelId label, const ComponentModel &component, const Model &model);

/// Returns the range of the call that passes the argument at this range to a parameter, or an invalid range. The time
/// is linear in the size of all components.
llvm::SMRange callWithArgument(llvm::SMRange argument, const Model &model);

} // namespace tenon

#endif // TENON_FRONT_SEMA_COMPONENTSOURCE_H
