//===- GivenComponent.h - An assumption that is a component ---------------===//

#ifndef TENON_TOOLS_TENON_GIVENCOMPONENT_H
#define TENON_TOOLS_TENON_GIVENCOMPONENT_H

#include "Session.h"

namespace tenon::driver {

/// Returns true if a file of assumptions defines a component. An assumption about components with data is itself
/// written as a component.
bool definesComponent(llvm::StringRef file);

/// Answers a question under the assumption in the file of --assumption, which is compiled together with the model. A
/// failure has already been printed when the function returns.
ExitCode verifyWithComponentAssumption(Session &session, Workspace &workspace, const Question &question,
                                       Answer &answer);

/// Checks that the emitted `source` of an assumption proves the question again when --assumption reads it back. If it
/// does not, a remark says why, unless the budget has run out.
void checkAssumptionRoundTrip(const Session &session, const Workspace &workspace, const Question &question,
                              llvm::StringRef source, const VerifyOptions &how);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENCOMPONENT_H
