//===- tenon/Front/Sema/DefaultSystem.h - The composition of everything ---===//

#ifndef TENON_FRONT_SEMA_DEFAULTSYSTEM_H
#define TENON_FRONT_SEMA_DEFAULTSYSTEM_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The name of the composition of all processes and components. It is that of no definition.
inline llvm::StringRef defaultSystemName(const Model &model) {
  return !model.findDefinition("DEFAULT") ? "DEFAULT" : "(DEFAULT)";
}

/// What the source calls a system that has got another name because a definition hides it: `P` for `||P`.
inline llvm::StringRef unqualifiedName(llvm::StringRef system) {
  system.consume_front("||");
  return system == "(DEFAULT)" ? "DEFAULT" : system;
}

/// Whether an entry of Model::systems is the DEFAULT of a file that has composites. A command may name it, but it says
/// nothing about how the author has meant the components to be composed.
inline bool isOnlyOnRequest(const SystemModel &system, const Model &model) {
  return system.name == defaultSystemName(model) && !model.composites.empty();
}

} // namespace tenon

#endif // TENON_FRONT_SEMA_DEFAULTSYSTEM_H
