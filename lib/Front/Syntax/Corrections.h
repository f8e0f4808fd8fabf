//===- Corrections.h - Suggestions that are tested before they are shown --===//
//
// A recovery rule guesses from a few tokens what was meant, and may be wrong. So its suggestion is held back while the
// parser reads the corrected tokens, and is shown only if that succeeds.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SYNTAX_CORRECTIONS_H
#define TENON_LIB_FRONT_SYNTAX_CORRECTIONS_H

#include "TokenBuffer.h"

namespace tenon {

class Corrections {
public:
  Corrections(const TokenBuffer &buffer, DiagnosticEngine &engine) : tokens(buffer), diagnostics(engine) {}

  /// Reports a syntax error whose tokens the caller corrects. The message is just "unexpected …" until the correction
  /// is confirmed. Then `problem` becomes the message and `advice` its note, or `advice` the message if `problem` is
  /// empty.
  void propose(llvm::SMRange where, const llvm::Twine &problem, const llvm::Twine &advice);

  /// Shows the messages of all pending corrections. Called once the corrected definition has parsed.
  void confirmPending();
  /// Handles a further syntax error, at token `wrong`. Among statements, that confirms the pending corrections if a `;`
  /// lies between them and the error. Returns false if the parser did not get past the last correction, a wrong guess.
  bool handleNextError(size_t wrong, bool inStatements);
  /// Discards the unconfirmed corrections that begin at or after the byte offset `from`.
  void discardPendingFrom(size_t from = 0);

  /// Returns true if a suggested text parses. The text must consist of whole definitions.
  static bool parses(llvm::StringRef definitions);
  /// Returns the token type of a text that is a single token.
  static size_t tokenTypeOf(llvm::StringRef word);

private:
  struct Proposal {
    Diagnostic *error;
    std::string problem, advice;
    size_t begin, end; ///< The byte offsets of the corrected text.

    void showProblem() const;
    void showProblemAndAdvice() const;
  };

  const TokenBuffer &tokens;
  DiagnosticEngine &diagnostics;
  std::vector<Proposal> pendingProposals;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SYNTAX_CORRECTIONS_H
