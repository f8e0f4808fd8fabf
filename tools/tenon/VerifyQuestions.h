//===- VerifyQuestions.h - The questions of `tenon verify` ----------------===//

#ifndef TENON_TOOLS_TENON_VERIFYQUESTIONS_H
#define TENON_TOOLS_TENON_VERIFYQUESTIONS_H

#include "Session.h"

namespace tenon::driver {

/// Returns true if the options ask for a compositional proof, by an assume-guarantee rule or by contracts.
bool wantsCompositionalProof(const Options &options);

/// Returns the questions that the options select. Without --property, these are all goals of the file, or all goals
/// about --system.
llvm::Expected<std::vector<Question>> questionsToVerify(Workspace &workspace, const Options &options);

/// Returns the question whether `system` satisfies `property`, as --system and --property ask it.
Question namedQuestion(const Workspace &workspace, llvm::StringRef system, llvm::StringRef property);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_VERIFYQUESTIONS_H
