//===- VerifyQuestions.h - What tenon verify asks -------------------------===//

#ifndef TENON_TOOLS_TENON_VERIFYQUESTIONS_H
#define TENON_TOOLS_TENON_VERIFYQUESTIONS_H

#include "Session.h"

namespace tenon::driver {

/// Whether the call names a rule or contracts.
bool wantsProofByParts(const Options &options);

/// The question that the options name. Without --property, these are all goals of the file, or all about --system.
llvm::Expected<std::vector<Question>> questionsToVerify(Workspace &workspace, const Options &options);

/// What --system and --property ask.
Question namedQuestion(const Workspace &workspace, llvm::StringRef system, llvm::StringRef property);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_VERIFYQUESTIONS_H
