//===- SizeSeries.h - One question at growing sizes -----------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZESERIES_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZESERIES_H

#include "SizeProof.h"
#include "SizedModel.h"

namespace tenon {

/// The results of one check across growing values of N. A question has several tracks if it produces several answers,
/// as the default checks and an indexed family of progress tests do.
struct SizeTrack {
  /// Returns true if `other`, an answer for another value of N, is about the same check as this track.
  bool matchesAnswer(const Answer &other) const;
  /// Returns true if a proof covers this size and all larger ones.
  bool isProvedFrom(int64_t size) const {
    return !failingSize && proof && proof->isProved() && proof->minProvedSize() <= size;
  }
  bool isProved() const { return isProvedFrom(firstUndecidedSize); }

  Answer answer;                                   ///< The answer that will be reported, from one particular N.
  std::shared_ptr<const SizedModel> modelOfAnswer; ///< The model for the N at which `answer` was found.
  int64_t firstUndecidedSize = 0;                  ///< The least size that is not known to pass.
  /// A value of N at which the check fails. It exceeds `firstUndecidedSize` if the search has skipped ahead to the
  /// model's declared N.
  std::optional<int32_t> failingSize = {};
  /// Why the search at `firstUndecidedSize` gave no verdict. Set only if more work would not help.
  std::optional<std::string> whyUndecided = {};
  SizeProof *proof = nullptr; ///< Null for a kind of goal that view abstraction cannot prove.
};

/// What the searches at growing values of N have shown about one question.
struct SizeSeries {
  SizeSeries(Question asked, Sizes wanted)
      : question(std::move(asked)), sizes(std::move(wanted)), nextSize(sizes.from) {}

  /// Returns true if an answer is a failure, which ends the search for the smallest failing N. Usually that is the
  /// verdict Violated. For `reaches … expect violated`, which forbids reaching the target, it is the verdict Holds.
  static bool isFailure(const Answer &answer);
  /// Records the answers for `nextSize`, and increments it unless the work has run out.
  void recordNextSize(SizedChecker::Outcome outcome);
  /// Records only the failures among the answers for a size beyond `nextSize`.
  void recordFailuresAtLaterSize(SizedChecker::Outcome outcome);
  /// Ends the search for all results that are still open, and records `why` as the reason.
  void giveUpAtNextSize(const std::string &why);
  bool hasFailed() const {
    return llvm::any_of(tracks, [](const SizeTrack &track) { return track.failingSize.has_value(); });
  }

  Question question;
  Sizes sizes;
  int64_t nextSize;
  std::vector<SizeTrack> tracks;
  Work workSpent = 0, workOfLastSearch = 0;
  double seconds = 0;
  bool hasModelErrors = false; ///< True if the model has errors at the next size.
  /// The warnings from the largest N that was searched. Warnings that occur only at smaller N are dropped, since they
  /// do not indicate a mistake in the model.
  std::vector<Diagnostic> warnings;

private:
  void keepOnlyFailingTracks();
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZESERIES_H
