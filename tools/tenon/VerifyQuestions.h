//===- VerifyQuestions.h - What tenon verify asks -------------------------===//

#ifndef TENON_TOOLS_TENON_VERIFYQUESTIONS_H
#define TENON_TOOLS_TENON_VERIFYQUESTIONS_H

#include "Session.h"

#include <set>

namespace tenon::driver {

struct VerifyQuestions {
  std::vector<Question> asked;
  size_t skipped = 0; ///< So many goals of the file have no proof by parts, although the call wants one.
  std::set<std::string> undivided = {}; ///< The systems whose goals are skipped because they have a single part.
};

/// Whether the call names a rule or contracts.
bool wantsProofByParts(const Options &options);

/// The question that the options name. What they leave open comes from the goals of the file.
llvm::Expected<VerifyQuestions> questionsToVerify(const Workspace &workspace, const Options &options);

/// What --system and --property ask.
Question namedQuestion(const Workspace &workspace, llvm::StringRef system, llvm::StringRef property);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_VERIFYQUESTIONS_H
