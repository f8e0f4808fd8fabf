//===- tenon/C/Prove/ProofSearch.h - The engines for data on C ------------===//

#ifndef TENON_C_PROVE_PROOFSEARCH_H
#define TENON_C_PROVE_PROOFSEARCH_H

#include "tenon/C/Prove/TranslatedSystem.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon::seq {

/// Gives the optimistic and the full translation to the engines in turn, with more work in each round.
class ProofSearch {
public:
  /// Gives the violation that the program has on these inputs, if it has one.
  using Replay = std::function<std::optional<Answer>(const InputValues &)>;

  ProofSearch(const Program &program, const llvm::SourceMgr &sources, const BoundedOptions &options, Replay replay,
              const Budget &budget);

  /// Plays rounds until one decides, or until `last` have been played in all. The first takes a few seconds at most.
  std::optional<Answer> playUpTo(unsigned last);
  /// A sentence that says why no round has decided.
  std::string whyUndecided() const;

private:
  struct Version {
    TranslatedSystem translated;
    bool isOver = false; ///< More work would not help the engines.
    bool mayGuess = true;
  };

  std::optional<Answer> attempt(Version &version, Work work);
  std::optional<Answer> guess(Version &version, Work work);
  Answer proofBy(const ProgramSystem &system, const ProgramAnswer &found) const;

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
