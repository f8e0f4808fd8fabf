//===- tenon/Engines/Parameterized/SizeProver.h - Proofs for every N ------===//
//
// This is view abstraction (Abdulla, Haziza and Holík, "All for the Price of Few", 2013). A view has the shared
// variables, the single threads, and k of the equal ones. The prover collects views until no step of any thread, in a
// view or outside of it, gives a new one. If no state that these views cover fails, then no run fails at any size.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_PARAMETERIZED_SIZEPROVER_H
#define TENON_ENGINES_PARAMETERIZED_SIZEPROVER_H

#include "tenon/Lower/OpenSystem.h"

namespace tenon {

struct ClassifiedSystem;
struct ViewProof;

/// What the views of one number of members have shown.
struct SizeAttempt {
  enum class Outcome {
    Proved,
    Alarm,   ///< The views cover a state that fails. It need not be reachable.
    Stopped, ///< The budget has ended.
  };
  Outcome outcome = Outcome::Stopped;
  int64_t leastSize = 0; ///< The proof holds from this N on. Smaller sizes have to be searched.
  uint64_t views = 0, steps = 0;
  SizeObstacle doubt = {};                     ///< For Alarm: what may fail, and which variable or line is to blame.
  std::shared_ptr<const ViewProof> proof = {}; ///< For Proved.
};

/// Proves that a system reaches neither ERROR nor a violation of one invariant or safety property.
class SizeProver {
public:
  /// The arguments are those of lowerOpenSystem(). The model and the sources must outlive the prover.
  static std::variant<SizeProver, SizeObstacle> make(const Model &model, const llvm::SourceMgr &sources,
                                                     llvm::StringRef constant, llvm::StringRef system,
                                                     llvm::StringRef property, const Budget &budget);

  /// Tries views of so many members for the sizes from `leastSize` on, or from the first that has enough members. With
  /// L local states, there are O(L^members) views for each shared state. The work is spent from the budget, and each
  /// view counts as a state.
  SizeAttempt attempt(unsigned members, int64_t leastSize, const Budget &budget) const;

  /// What a proof rests on, as sentences in the model's terms.
  std::vector<std::string> explain(const ViewProof &proof) const;

  /// Checks with separate code that the views are closed under all steps and exclude each failure, and that they cover
  /// the reference interpreter's states at the first two sizes of the proof. There is no result if the budget ends.
  std::optional<bool> certify(const ViewProof &proof, const Budget &budget) const;

private:
  SizeProver(const Model &model, const llvm::SourceMgr &sources, std::shared_ptr<const ClassifiedSystem> system,
             unsigned firstRoom)
      : model(&model), sources(&sources), system(std::move(system)), firstRoom(firstRoom) {}

  const Model *model;
  const llvm::SourceMgr *sources;
  std::shared_ptr<const ClassifiedSystem> system;
  unsigned firstRoom; ///< Its lists have fields for so many members, as in ListRoom.h.
};

} // namespace tenon

#endif // TENON_ENGINES_PARAMETERIZED_SIZEPROVER_H
