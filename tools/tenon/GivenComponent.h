//===- GivenComponent.h - A component as the assumption -------------------===//

#ifndef TENON_TOOLS_TENON_GIVENCOMPONENT_H
#define TENON_TOOLS_TENON_GIVENCOMPONENT_H

#include "Session.h"

namespace tenon::driver {

/// Whether the file of an assumption has a component, as the assumptions about components with data have.
bool definesComponent(llvm::StringRef file);

/// Answers a question by such a file, which is read beside the model. Anything but success has been reported.
ExitCode verifyByGivenComponent(Session &session, Workspace &workspace, const Question &question, Answer &answer);

/// Reads the source of components that a rule has found, as verifyByGivenComponent() would. A remark says why they
/// would not prove the question again. There is none if the budget ends first.
void remarkUnlessReadBack(const Session &session, const Workspace &workspace, const Question &question,
                          llvm::StringRef source, const VerifyOptions &how);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENCOMPONENT_H
