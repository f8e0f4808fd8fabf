//===- SizeScheduler.h - Alternating searches and proofs ------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZESCHEDULER_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZESCHEDULER_H

#include "SizeSeries.h"

#include "tenon/Services/Workspace/EverySize.h"

#include <map>

namespace tenon {

/// Schedules the work on questions that have the same sizes. In each iteration, every undecided question is searched at
/// one more size, and every unfinished proof gets one more attempt.
class SizeScheduler {
public:
  SizeScheduler(Workspace &workspace, std::vector<SizeSeries *> questions);

  /// Runs until everything is decided or the work is used up, and reports errors and warnings to the workspace. The
  /// tracks of the questions then point to proofs that this object owns.
  void run(SizeEffort aim);

private:
  /// The work limits for one proof, and for all searches of one question.
  struct Effort {
    Work proof, search;
    int64_t sizeCount;
  };

  Work scaledToStateLimit(Work work) const;
  Work allowanceOf(const SizeSeries &series, const SizeTrack &track) const;
  Work allowanceOf(const SizeSeries &series) const;
  bool searchNextSize();
  void search(SizeSeries &series, SizedChecker &checker);
  void searchRequiredSizes();
  void handleErrorsAtSize(SizeSeries &series, int64_t size, llvm::ArrayRef<Diagnostic> errors);

  SizeProof *proofFor(const Question &question, const Answer &answer);
  const SizeTrack *findTrack(llvm::StringRef system, llvm::function_ref<bool(const SizeTrack &)> fits) const;
  bool reachesError(llvm::StringRef system) const;
  bool attemptProofs(bool ofInvariants);
  bool attemptProof(SizeTrack &track, const Question &question);

  void report(Diagnostic diagnostic);
  void reportWarnings(const SizeSeries &series);

  /// The two levels of effort. `Brief` suffices for most proofs and violations, and only goals that stay unknown get
  /// `Thorough`.
  static constexpr Effort Brief{300 * WorkPerMillisecond, 150 * WorkPerMillisecond, 12};
  static constexpr Effort Thorough{2000 * WorkPerMillisecond, 600 * WorkPerMillisecond, 32};
  /// The work limit for the sizes below a proof, and for those up to `typicalSize` or `declaredSize`.
  static constexpr Work NeededWork = 2000 * WorkPerMillisecond;

  Workspace &workspace;
  std::vector<SizeSeries *> all;
  const Sizes sizes;
  int64_t declaredSize; ///< The value that the constant has in the workspace.
  int64_t typicalSize;  ///< `declaredSize` clamped to 2..4, but at least the first size that was asked.
  Effort effort = Brief;
  bool isCompletingRange = false; ///< True once the efforts are used up, while the rest of a bounded range is searched.
  std::map<std::pair<std::string, std::string>, SizeProof> proofs; ///< By system and property.
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZESCHEDULER_H
