//===- tenon/Front/Sema/ComponentSource.h - How components are written ----===//

#ifndef TENON_FRONT_SEMA_COMPONENTSOURCE_H
#define TENON_FRONT_SEMA_COMPONENTSOURCE_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Whether the component has an alphabet extension that can stand for the label, if an index may have any value. It
/// reads Model::source, in time linear in the number of definitions and the size of the extension.
bool mayBeInExtension(LabelId label, const ComponentModel &component, const Model &model);

/// The call of a function that stores the argument at this place in a parameter. The range is invalid if there is none.
/// The time is linear in the size of all components.
llvm::SMRange callWithArgument(llvm::SMRange argument, const Model &model);

} // namespace tenon

#endif // TENON_FRONT_SEMA_COMPONENTSOURCE_H
