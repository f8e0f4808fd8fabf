//===- tenon/Services/Workspace/GivenNames.h - Names that a user gives ----===//

#ifndef TENON_SERVICES_WORKSPACE_GIVENNAMES_H
#define TENON_SERVICES_WORKSPACE_GIVENNAMES_H

#include "tenon/Front/Sema/Model.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// The definition of that name, a process before a composite of the same name; an error with a suggestion otherwise.
llvm::Expected<DefinitionRef> findDefinition(const Model &model, llvm::StringRef name);

/// An error if `name` is neither that of a definition nor DEFAULT, of a model with processes.
llvm::Error checkSystemName(const Model &model, llvm::StringRef name);

/// An error if the definition of that name, which there must be, is not a `property`.
llvm::Error checkIsProperty(const Model &model, llvm::StringRef name);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_GIVENNAMES_H
