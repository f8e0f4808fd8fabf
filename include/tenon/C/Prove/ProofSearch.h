//===- tenon/C/Prove/ProofSearch.h - Unbounded proofs of C programs -------===//

#ifndef TENON_C_PROVE_PROOFSEARCH_H
#define TENON_C_PROVE_PROOFSEARCH_H

#include "tenon/C/Prove/TranslatedSystem.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon::seq {

/// Tries to prove a C program safe without a loop bound. Runs the provers in turn on two translations into the IR: a
/// simpler, optimistic one that treats rare behavior such as wraparound as an error, and the full one. Each attempt
/// doubles the work limit.
class ProofSearch {
public:
  /// Runs the program on these inputs, and returns its violation, if any.
  using Replay = std::function<std::optional<Answer>(const InputValues &)>;

  ProofSearch(const Program &program, const llvm::SourceMgr &sources, const BoundedOptions &options, Replay replay,
              const Budget &budget);

  /// Makes proof attempts with growing work limits, until one gives a verdict or `last` attempts have been made over
  /// all calls. The first attempt takes a few seconds at most.
  std::optional<Answer> runAttemptsUpTo(unsigned last);
  /// Returns a sentence that says why no proof attempt has given a verdict.
  std::string whyUndecided() const;

private:
  struct TranslationVariant {
    TranslatedSystem translated;
    bool areProversExhausted = false; ///< True if more work would not help the engines.
    bool mayGuessInvariant = true;
  };

  std::optional<Answer> runProvers(TranslationVariant &version, Work work);
  std::optional<Answer> guessInvariant(TranslationVariant &version, Work work);
  Answer answerFromProof(const ProgramSystem &system, const ProgramAnswer &found) const;

  const Program &program;
  const llvm::SourceMgr &sources;
  const BoundedOptions &options;
  Replay replay;
  const Budget &budget;
  std::vector<TranslationVariant> translationVariants;
  std::optional<TranslationObstacle> obstacle;
  unsigned attemptCount = 0;
};

} // namespace tenon::seq

#endif // TENON_C_PROVE_PROOFSEARCH_H
