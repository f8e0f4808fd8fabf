//===- SizeScheduler.h - Alternating searches and proofs ------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZESCHEDULER_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZESCHEDULER_H

#include "SizeSeries.h"

#include "tenon/Services/Workspace/EverySize.h"

#include <map>

namespace tenon {

/// Schedules the work on questions about every N that have the same range of N. In each iteration, every undecided
/// question is searched at the next N, and every unfinished proof gets one more attempt.
class SizeScheduler {
public:
  SizeScheduler(Workspace &workspace, std::vector<SizeSeries *> questions);

  /// Runs until everything is decided or the work is used up, and reports errors and warnings to the workspace.
  /// Afterwards, each SizeTrack::proof of the questions points into this scheduler, which must outlive its use.
  void run(SizeEffort aim);

private:
  /// The limits for one level of effort: the work for one proof, the work for all searches of one question, and the
  /// number of sizes to search.
  struct EffortLimits {
    Work maxProofWork, maxSearchWork;
    int64_t maxSearchedSizes;
  };

  Work scaledToStateLimit(Work work) const;
  Work searchWorkLimitOf(const SizeSeries &series, const SizeTrack &track) const;
  Work searchWorkLimitOf(const SizeSeries &series) const;
  bool searchNextSize();
  void searchAndRecordSize(SizeSeries &series, SizedChecker &checker);
  void searchRequiredSizes();
  void handleErrorsAtSize(SizeSeries &series, int64_t size, llvm::ArrayRef<Diagnostic> errors);

  SizeProof *proofFor(const Question &question, const Answer &answer);
  const SizeTrack *findTrack(llvm::StringRef system, llvm::function_ref<bool(const SizeTrack &)> fits) const;
  bool reachesError(llvm::StringRef system) const;
  bool attemptProofs(bool ofInvariants);
  bool attemptProof(SizeTrack &track, const Question &question);

  void reportDiagnosticOnce(Diagnostic diagnostic);
  void reportWarnings(const SizeSeries &series);

  /// The two levels of effort. `BriefLimits` suffice for most proofs and violations, and only goals that stay unknown
  /// get `ThoroughLimits`.
  static constexpr EffortLimits BriefLimits{300 * WorkPerMillisecond, 150 * WorkPerMillisecond, 12};
  static constexpr EffortLimits ThoroughLimits{2000 * WorkPerMillisecond, 600 * WorkPerMillisecond, 32};

  Workspace &workspace;
  std::vector<SizeSeries *> allSeries;
  const Sizes sizes;
  int64_t declaredSize; ///< The value of N that the model declares, or that -D sets.
  int64_t typicalSize;  ///< `declaredSize` clamped to 2..4, but at least the smallest requested size.
  EffortLimits currentLimits = BriefLimits;
  bool isCompletingRange =
      false; ///< True while the remaining sizes of a bounded range are searched without a work limit.
  std::map<std::pair<std::string, std::string>, SizeProof>
      proofs; ///< Keyed by the names of the system and the property.
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZESCHEDULER_H
