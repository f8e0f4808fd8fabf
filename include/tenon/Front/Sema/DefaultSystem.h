//===- tenon/Front/Sema/DefaultSystem.h - The composition of everything ---===//

#ifndef TENON_FRONT_SEMA_DEFAULTSYSTEM_H
#define TENON_FRONT_SEMA_DEFAULTSYSTEM_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns the name of the composition of all processes and components. It never clashes with a definition.
inline llvm::StringRef defaultSystemName(const Model &model) {
  return !model.findDefinition("DEFAULT") ? "DEFAULT" : "(DEFAULT)";
}

/// Returns the source name of a system that was renamed because another definition hides it: `P` for `||P`.
inline llvm::StringRef unqualifiedName(llvm::StringRef system) {
  system.consume_front("||");
  return system == "(DEFAULT)" ? "DEFAULT" : system;
}

/// Returns true if a system is the implicit composition of everything (DEFAULT) in a file that defines its own
/// composites. A command may name that system, but it is not how the author meant the components to be composed.
inline bool isDefaultBesideComposites(const SystemModel &system, const Model &model) {
  return system.name == defaultSystemName(model) && !model.composites.empty();
}

} // namespace tenon

#endif // TENON_FRONT_SEMA_DEFAULTSYSTEM_H
