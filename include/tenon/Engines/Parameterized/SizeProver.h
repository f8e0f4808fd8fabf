//===- tenon/Engines/Parameterized/SizeProver.h - Proofs for every N ------===//
//
// This is view abstraction (Abdulla, Haziza and Holík, "All for the Price of Few", 2013). A view is a state projected
// onto the shared variables, the unreplicated threads, and k of the N replicated threads (the *members*). The prover
// collects views until no step of any thread, inside or outside a view, gives a new one. If no state covered by these
// views fails, then no run fails for any N.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_PARAMETERIZED_SIZEPROVER_H
#define TENON_ENGINES_PARAMETERIZED_SIZEPROVER_H

#include "tenon/Lower/Parametric/ParametricSystem.h"

namespace tenon {

struct ClassifiedSystem;
struct ViewProof;

/// The result of one attempt to prove a property for every N, with a fixed number of threads per view.
struct ViewProofAttempt {
  enum class Outcome {
    Proved,
    PossibleFailure, ///< The views cover a failing state, which may be unreachable.
    OutOfBudget,     ///< The budget ran out.
  };
  Outcome outcome = Outcome::OutOfBudget;
  int64_t leastSize = 0; ///< The proof holds from this N on. Smaller sizes must be searched separately.
  uint64_t viewCount = 0, stepCount = 0;
  ParametricObstacle failureCause =
      {}; ///< If the outcome is PossibleFailure, what may fail, and which variable or line is the likely cause.
  std::shared_ptr<const ViewProof> proof = {}; ///< Set only if the outcome is Proved.
};

/// Proves, for every number N of threads, that a system reaches neither ERROR nor a violation of one invariant or
/// safety property.
class SizeProver {
public:
  /// Creates a prover, or says why none applies. The arguments are those of lowerParametricSystem(). The model and the
  /// sources must outlive the prover.
  static std::variant<SizeProver, ParametricObstacle> make(const Model &model, const llvm::SourceMgr &sources,
                                                           llvm::StringRef constant, llvm::StringRef system,
                                                           llvm::StringRef property, const Budget &budget);

  /// Tries a proof with `members` replicated threads per view. The proof is for all N from `leastSize` on, or from the
  /// first N that has that many threads. With L local states per thread, there are O(L^members) views for each shared
  /// state. The work is charged to the budget, and each view counts as a state.
  ViewProofAttempt tryProof(unsigned members, int64_t leastSize, const Budget &budget) const;

  /// Returns the facts that a proof relies on, as sentences in the model's terms.
  std::vector<std::string> explain(const ViewProof &proof) const;

  /// Checks with independent code that the views are closed under all steps and exclude every failure, and that they
  /// cover the reference interpreter's states at the first two sizes of the proof. Returns nullopt if the budget runs
  /// out.
  std::optional<bool> certify(const ViewProof &proof, const Budget &budget) const;

private:
  SizeProver(const Model &model, const llvm::SourceMgr &sources, std::shared_ptr<const ClassifiedSystem> system,
             unsigned initialListRoom)
      : model(&model), sources(&sources), system(std::move(system)), initialListCapacity(initialListRoom) {}

  const Model *model;
  const llvm::SourceMgr *sources;
  std::shared_ptr<const ClassifiedSystem> system;
  unsigned
      initialListCapacity; ///< The number of elements of each list that the states of `system` store (see ListRoom.h).
};

} // namespace tenon

#endif // TENON_ENGINES_PARAMETERIZED_SIZEPROVER_H
