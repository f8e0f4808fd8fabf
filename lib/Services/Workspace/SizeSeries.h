//===- SizeSeries.h - One question at growing sizes -----------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZESERIES_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZESERIES_H

#include "SizeProof.h"
#include "SizedModel.h"

namespace tenon {

/// What is known about one result of a question, across sizes. The default checks and a family of progress tests have
/// several results.
struct SizeTrack {
  /// Returns true if an answer at another size belongs to this track.
  bool matchesAnswer(const Answer &other) const;
  /// Returns true if a proof covers this size and all larger ones.
  bool isProvedFrom(int64_t size) const { return !failsAt && proof && proof->isFound() && proof->leastSize() <= size; }
  bool isProved() const { return isProvedFrom(next); }

  Answer answer;                           ///< The answer at the size that is reported.
  std::shared_ptr<const SizedModel> sized; ///< The model at that size.
  int64_t next = 0;                        ///< The least size that is not known to pass.
  /// A size that fails. It is above `next` if the search has skipped to the model's own size.
  std::optional<int32_t> failsAt = {};
  /// The reason why the next size is undecided, if more work would not help.
  std::optional<std::string> whyUndecided = {};
  SizeProof *proof = nullptr; ///< Null for a kind of goal that view abstraction cannot prove.
};

/// What the searches at growing sizes have shown about one question.
struct SizeSeries {
  SizeSeries(Question asked, Sizes wanted) : question(std::move(asked)), sizes(std::move(wanted)), next(sizes.from) {}

  /// Returns true if an answer ends the search for the least failing size. `reaches … expect violated` says that no run
  /// may reach the target, so there a size with such a run fails.
  static bool isFailure(const Answer &answer);
  /// Records the answers at the next size, and advances to the following size unless the work has run out.
  void add(SizedChecker::Outcome outcome);
  /// Records the failures at a size that the tracks have not reached.
  void addFailures(SizedChecker::Outcome outcome);
  /// Marks the next size as permanently undecided.
  void stop(const std::string &why);
  bool hasFailed() const {
    return llvm::any_of(tracks, [](const SizeTrack &track) { return track.failsAt.has_value(); });
  }

  Question question;
  Sizes sizes;
  int64_t next;
  std::vector<SizeTrack> tracks;
  Work workSpent = 0, lastWork = 0;
  double seconds = 0;
  bool hasModelErrors = false; ///< True if the model has errors at the next size.
  /// The warnings of the last size that was searched. What is odd only at smaller sizes is not a mistake in the model.
  std::vector<Diagnostic> warnings;

private:
  void keepOnlyFailingTracks();
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZESERIES_H
