//===- VerifyQuestions.h - What tenon verify asks -------------------------===//

#ifndef TENON_TOOLS_TENON_VERIFYQUESTIONS_H
#define TENON_TOOLS_TENON_VERIFYQUESTIONS_H

#include "Session.h"

namespace tenon::driver {

struct VerifyQuestions {
  std::vector<Question> asked;
  size_t skipped = 0; ///< So many goals of the file are not about safety, and the call wants a proof by parts.
};

/// Whether the call names a rule or contracts.
bool wantsProofByParts(const Options &options);

/// The question that the options name. What they leave open comes from the goals of the file.
llvm::Expected<VerifyQuestions> questionsToVerify(const Workspace &workspace, const Options &options);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_VERIFYQUESTIONS_H
