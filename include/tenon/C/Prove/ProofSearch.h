//===- tenon/C/Prove/ProofSearch.h - Unbounded proofs of C programs -------===//

#ifndef TENON_C_PROVE_PROOFSEARCH_H
#define TENON_C_PROVE_PROOFSEARCH_H

#include "tenon/C/Prove/TranslatedSystem.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon::seq {

/// Runs the engines for programs with data on the optimistic and the full translation in turn, with a larger work limit
/// in each round.
class ProofSearch {
public:
  /// Runs the program on these inputs, and returns its violation, if any.
  using Replay = std::function<std::optional<Answer>(const InputValues &)>;

  ProofSearch(const Program &program, const llvm::SourceMgr &sources, const BoundedOptions &options, Replay replay,
              const Budget &budget);

  /// Runs rounds until one decides, or until `last` have run in total. The first takes a few seconds at most.
  std::optional<Answer> runRoundsUpTo(unsigned last);
  /// Returns a sentence that says why no round has decided.
  std::string whyUndecided() const;

private:
  struct Version {
    TranslatedSystem translated;
    bool isOver = false; ///< True if more work would not help the engines.
    bool mayGuessInvariant = true;
  };

  std::optional<Answer> runProvers(Version &version, Work work);
  std::optional<Answer> guessInvariant(Version &version, Work work);
  Answer answerFromProof(const ProgramSystem &system, const ProgramAnswer &found) const;

  const Program &program;
  const llvm::SourceMgr &sources;
  const BoundedOptions &options;
  Replay replay;
  const Budget &budget;
  std::vector<Version> versions;
  std::optional<Untranslatable> obstacle;
  unsigned round = 0;
};

} // namespace tenon::seq

#endif // TENON_C_PROVE_PROOFSEARCH_H
