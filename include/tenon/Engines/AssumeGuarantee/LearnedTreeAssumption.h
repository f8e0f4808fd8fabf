//===- tenon/Engines/AssumeGuarantee/LearnedTreeAssumption.h - Assumptions about trees -===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_LEARNEDTREEASSUMPTION_H
#define TENON_ENGINES_ASSUMEGUARANTEE_LEARNEDTREEASSUMPTION_H

#include "tenon/Check/Certify/CertifySimulation.h"
#include "tenon/Engines/Learn/TreeLearner.h"

namespace tenon {

/// The input of rule AG-NC: tree languages over common letters 0, 1, …
struct TreeProblem {
  const TreeSide &checked;       ///< M1.
  const TreeSide &covered;       ///< M2, which the assumption is about.
  const TreeSide &specification; ///< S.
  uint32_t letters;
};

struct TreeAssumption {
  /// If M1 || M2 is simulated by S: accepts all trees of M2, and none that M1 simulates and S does not.
  std::optional<TreeDfa> assumption;
  /// If the simulation fails, this is a tree that both sides simulate and S does not.
  std::optional<TreeId> violation;
  TreeDag trees;
  /// The limit that was reached, if there is neither an assumption nor a violation.
  Budget::Limit limit = Budget::Limit::None;
  LearningStatistics statistics;
};

/// Proves or refutes that M1 || M2 is simulated by S, without composing M1 and M2: learns the weakest assumption, the
/// trees that M1 does not simulate or S does, by L^T, until some conjecture D is good enough (Chaki, Clarke, Sinha and
/// Thati, CAV 2005, §4). A candidate query has three steps: C1, the trees of D and M1 are among those of S; C2, those
/// of M2 are among those of D; and where C2 has a counterexample, whether that tree refutes the whole. Counterexamples
/// are smallest trees. Deterministic.
TreeAssumption learnTreeAssumption(const TreeProblem &problem, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_LEARNEDTREEASSUMPTION_H
