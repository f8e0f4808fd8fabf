//===- GivenComponent.h - A component as the assumption -------------------===//

#ifndef TENON_TOOLS_TENON_GIVENCOMPONENT_H
#define TENON_TOOLS_TENON_GIVENCOMPONENT_H

#include "Session.h"

namespace tenon::driver {

/// Whether the file of an assumption has a component, as the assumptions about components with data have.
bool definesComponent(llvm::StringRef file);

/// Answers a question by such a file, which is read beside the model. Anything but success has been reported.
ExitCode verifyByGivenComponent(Session &session, Workspace &workspace, const Question &question, Answer &answer);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENCOMPONENT_H
