//===- Corrections.cpp - Suggestions that are tested before they are shown -===//

#include "Corrections.h"

#include "ContextualWords.h"
#include "TenonParser.h"

namespace tenon {

void Corrections::Proposal::showProblem() const {
  if (!problem.empty())
    error->message = problem;
}

void Corrections::Proposal::showProblemAndAdvice() const {
  showProblem();
  if (problem.empty())
    error->message = advice;
  else
    error->note(advice);
}

void Corrections::propose(llvm::SMRange where, const llvm::Twine &problem, const llvm::Twine &advice) {
  auto offset = [&](llvm::SMLoc place) { return static_cast<size_t>(place.getPointer() - tokens.source().data()); };
  size_t begin = offset(where.Start), end = offset(where.End);
  llvm::StringRef written = tokens.source().slice(begin, end).split('\n').first.rtrim();
  pendingProposals.push_back(
      {&diagnostics.error(where, "unexpected `" + written + "`"), problem.str(), advice.str(), begin, end});
}

void Corrections::confirmPending() {
  for (const Proposal &proposal : std::exchange(pendingProposals, {}))
    proposal.showProblemAndAdvice();
}

bool Corrections::handleNextError(size_t wrong, bool inStatements) {
  if (pendingProposals.empty())
    return true;
  if (wrong == 0 || tokens.at(wrong - 1).begin < pendingProposals.back().end)
    return false;
  pendingProposals.back().showProblem();
  for (size_t i = wrong;
       inStatements && !pendingProposals.empty() && i-- > 0 && tokens.at(i).begin >= pendingProposals.back().end;)
    if (tokens.at(i).type == TokenType::Semicolon)
      confirmPending();
  return true;
}

void Corrections::discardPendingFrom(size_t from) {
  std::erase_if(pendingProposals, [&](const Proposal &proposal) { return proposal.begin >= from; });
}

namespace {

/// The tokens of a suggested text, which belongs to no source file.
struct SuggestedText {
  explicit SuggestedText(llvm::StringRef text) : tokens(text, comments, context, diagnostics) {}

  llvm::SourceMgr sources;
  DiagnosticEngine diagnostics{sources};
  std::vector<ast::Comment> comments;
  ast::AstContext context;
  TokenBuffer tokens;
};

} // namespace

size_t Corrections::tokenTypeOf(llvm::StringRef word) {
  SuggestedText text(word);
  return text.tokens.eofIndex() == 1 ? text.tokens.at(0).type : size_t{TokenType::Unexpected};
}

bool Corrections::parses(llvm::StringRef definitions) {
  SuggestedText text(definitions);
  markComponentWords(text.tokens);
  if (text.diagnostics.hasErrors() || nestsTooDeep(text.tokens, text.diagnostics))
    return false;
  grammar::TenonParser parser(&text.tokens);
  parser.removeErrorListeners();
  parser.setBuildParseTree(false);
  parser.setErrorHandler(std::make_shared<StopAtError>());
  try {
    parser.file();
    return true;
  } catch (const SyntaxErrorFound &) {
    return false;
  }
}

} // namespace tenon
