//===- SizeSeries.cpp - One question at growing sizes ---------------------===//

#include "SizeSeries.h"

using namespace llvm;

namespace tenon {

bool SizeTrack::matchesAnswer(const Answer &other) const {
  bool hasSeveral = is_contained({CheckKind::Invariant, CheckKind::Progress, CheckKind::Ltl}, answer.kind) ||
                    answer.isDefaultProperty;
  return answer.kind == other.kind && answer.removedProperties.empty() == other.removedProperties.empty() &&
         answer.isDefaultProperty == other.isDefaultProperty && (!hasSeveral || answer.property == other.property);
}

bool SizeSeries::isFailure(const Answer &answer) {
  bool isForbidden = answer.kind == CheckKind::Reachability && answer.expectation == Expectation::Violated;
  return answer.verdict == (isForbidden ? Verdict::Holds : Verdict::Violated);
}

/// Returns true if the answer for a larger N should replace the one for a smaller N. A goal is vacuous only if it is so
/// at every N. A witness run is kept from the smallest N, where it is shortest.
static bool isMoreInformative(const Answer &later, const Answer &earlier) {
  return SizeSeries::isFailure(later) || earlier.verdict == Verdict::Unknown ||
         (!earlier.counterexample && (!later.vacuous || earlier.vacuous));
}

static void recordAnswerInTrack(SizeTrack &track, Answer answer, const std::shared_ptr<const SizedModel> &sized) {
  if (track.failingSize || track.whyUndecided)
    return;
  if (answer.verdict == Verdict::Unknown) {
    track.whyUndecided = answer.reason;
    return;
  }
  if (SizeSeries::isFailure(answer))
    track.failingSize = sized->size;
  track.firstUndecidedSize = int64_t(sized->size) + (track.failingSize ? 0 : 1);
  if (isMoreInformative(answer, track.answer)) {
    track.answer = std::move(answer);
    track.modelOfAnswer = sized;
  }
}

/// `check S expect violated;` expands to several checks, and is satisfied once any of them fails. In that case, drops
/// the tracks of the other checks.
void SizeSeries::keepOnlyFailingTracks() {
  if (question.goal && question.goal->isPart && question.expectation == Expectation::Violated && hasFailed())
    llvm::erase_if(tracks, [](const SizeTrack &track) { return !track.failingSize; });
}

void SizeSeries::recordNextSize(SizedChecker::Outcome outcome) {
  workSpent += outcome.workSpent;
  workOfLastSearch = outcome.workSpent;
  // An indexed family of goals may gain a member at each N. Start tracks for new members only until some check has
  // failed.
  bool takesNew = tracks.empty() || (!hasFailed() && !outcome.ranOutOfWork);
  for (Answer &answer : outcome.answers) {
    auto track = find_if(tracks, [&](const SizeTrack &known) { return known.matchesAnswer(answer); });
    if (track == tracks.end() && takesNew)
      track = tracks.insert(track, {answer, outcome.sizedModel, nextSize});
    if (track == tracks.end())
      continue;
    // A verdict found before the work ran out is valid, but the review that detects vacuity may have been cut short.
    if (!outcome.ranOutOfWork || isFailure(answer) || (answer.verdict != Verdict::Unknown && !track->answer.vacuous))
      recordAnswerInTrack(*track, std::move(answer), outcome.sizedModel);
  }
  keepOnlyFailingTracks();
  if (outcome.ranOutOfWork)
    return;
  warnings.clear();
  for (Diagnostic &warning : outcome.warnings)
    warnings.push_back(std::move(warning.note("this is with " + nameOfSize(sizes, nextSize))));
  ++nextSize;
}

void SizeSeries::recordFailuresAtLaterSize(SizedChecker::Outcome outcome) {
  workSpent += outcome.workSpent;
  for (Answer &answer : make_filter_range(outcome.answers, isFailure)) {
    auto track = find_if(tracks, [&](const SizeTrack &known) { return known.matchesAnswer(answer); });
    if (track == tracks.end())
      track = tracks.insert(track, {answer, outcome.sizedModel, nextSize});
    if (track->failingSize)
      continue;
    track->failingSize = outcome.sizedModel->size;
    track->answer = answer;
    track->modelOfAnswer = outcome.sizedModel;
  }
  keepOnlyFailingTracks();
}

void SizeSeries::giveUpAtNextSize(const std::string &why) {
  for (SizeTrack &track : tracks)
    if (!track.failingSize && !track.whyUndecided)
      track.whyUndecided = why;
}

} // namespace tenon
