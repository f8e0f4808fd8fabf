//===- Corrections.h - Advice that is tested before it is given -----------===//
//
// A rule for slips guesses what was meant from a few tokens, and may be wrong. So the text that it suggests is held
// back while the parser reads the mended tokens, and is shown only if that succeeds.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SYNTAX_CORRECTIONS_H
#define TENON_LIB_FRONT_SYNTAX_CORRECTIONS_H

#include "TokenBuffer.h"

namespace tenon {

class Corrections {
public:
  Corrections(const TokenBuffer &buffer, DiagnosticEngine &engine) : tokens(buffer), diagnostics(engine) {}

  /// Reports a slip that the caller mends in the tokens. Until that is tested, the error only calls the text
  /// unexpected. Without a `problem`, the advice is to become the message, and otherwise its note.
  void propose(llvm::SMRange where, const llvm::Twine &problem, const llvm::Twine &advice);

  /// The definition has been read with all that was proposed.
  void confirm();
  /// The parser has stopped again, at token `wrong`. That confirms what was proposed for the statements before it.
  /// Returns false if it has not got beyond the last proposal, which is then a wrong guess.
  bool stoppedAt(size_t wrong, bool inStatements);
  /// What is not confirmed yet, from byte `from` on, never will be.
  void abandon(size_t from = 0);

  /// Tests advice that spells out whole definitions.
  static bool parses(llvm::StringRef definitions);
  /// The type of the one token that this text is.
  static size_t typeOf(llvm::StringRef word);

private:
  struct Proposal {
    Diagnostic *error;
    std::string problem, advice;
    size_t begin, end; ///< Bytes.

    void showProblem() const;
    void showAll() const;
  };

  const TokenBuffer &tokens;
  DiagnosticEngine &diagnostics;
  std::vector<Proposal> pending;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SYNTAX_CORRECTIONS_H
