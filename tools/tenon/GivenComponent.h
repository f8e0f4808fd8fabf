//===- GivenComponent.h - A component as the assumption -------------------===//

#ifndef TENON_TOOLS_TENON_GIVENCOMPONENT_H
#define TENON_TOOLS_TENON_GIVENCOMPONENT_H

#include "Session.h"

namespace tenon::driver {

/// Whether the file of an assumption has a component, as the assumptions about components with data have.
bool definesComponent(llvm::StringRef file);

/// Runs `tenon verify --assumption` with such a file, which is read beside the model, and writes the report.
ExitCode verifyByGivenComponent(Session &session, Workspace &workspace, const Question &question);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENCOMPONENT_H
