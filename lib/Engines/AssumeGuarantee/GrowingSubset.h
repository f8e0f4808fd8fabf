//===- GrowingSubset.h - Proofs by some of the components -------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_GROWINGSUBSET_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_GROWINGSUBSET_H

#include "PartsSystem.h"

namespace tenon {

/// Decides a question about a system by a subset of its components, to which false counterexamples add more. This is
/// localization reduction (Kurshan, "Computer-Aided Verification of Coordinating Processes", 1994).
///
/// Leaving components out only adds runs. So if the target cannot reach ERROR in the subset, it cannot in the system.
/// And if each state of the subset allows a step that needs nobody else, the system has no deadlock.
class GrowingSubset {
public:
  /// It asks whether the target can reach ERROR, and without one whether there is a deadlock.
  GrowingSubset(PartsSystem &system, std::optional<uint32_t> target);

  /// It gives up if the system may rest
  /// without a step, and unless `mayBeWhole` if the subset is no easier than the system. A violation may be the
  /// ERROR of any component.
  PartsOutcome run(const Budget &budget, bool mayBeWhole = true);
  /// After a proof, this asks the same subset about the ERROR of the other members, and trusts those that it proves.
  PartsProof proveOthers(const Budget &budget);

  /// They are in the order in which they were added.
  llvm::ArrayRef<uint32_t> members() const { return inside; }
  /// It is called before each check.
  std::function<void()> onRound;

private:
  /// A member as the last premise had it.
  struct Part {
    LtsRef source, reduced;
    size_t shown = 0;
    bool isHard = false; ///< Its projection was too expensive, and is not tried again.
  };

  void add(uint32_t component);
  void addWithReplicas(llvm::ArrayRef<uint32_t> components);
  void reduce(size_t member, Watched watched, const Budget &budget);
  PartsOutcome checkErrors(llvm::ArrayRef<uint32_t> watched, bool mayBeWhole, const Budget &budget);
  PartsOutcome checkDeadlock(bool mayBeWhole, const Budget &budget);
  std::optional<PartsOutcome> refine(Trace trace, const Budget &budget);
  std::optional<PartsOutcome> addMover(const Trace &run, const Budget &budget);

  PartsSystem &system;
  std::optional<uint32_t> target;
  std::vector<uint32_t> inside;
  std::vector<bool> isInside;
  std::vector<Part> parts;
  llvm::DenseMap<LabelId, uint32_t> sharers; ///< How many members have each of their labels.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_GROWINGSUBSET_H
