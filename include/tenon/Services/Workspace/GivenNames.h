//===- tenon/Services/Workspace/GivenNames.h - Checking names given by the user -===//

#ifndef TENON_SERVICES_WORKSPACE_GIVENNAMES_H
#define TENON_SERVICES_WORKSPACE_GIVENNAMES_H

#include "tenon/Front/Sema/Model.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// Returns the definition with this name, preferring a process to a composite, or an error with a suggestion.
llvm::Expected<DefinitionRef> findDefinition(const Model &model, llvm::StringRef name);

/// Returns an error unless `name` is a definition, or is DEFAULT in a model with processes.
llvm::Error checkSystemName(const Model &model, llvm::StringRef name);

/// Returns an error if the definition with this name, which must exist, is not a `property`.
llvm::Error checkIsProperty(const Model &model, llvm::StringRef name);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_GIVENNAMES_H
