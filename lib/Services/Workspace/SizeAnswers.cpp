//===- SizeAnswers.cpp - The verdict on all sizes -------------------------===//

#include "SizeAnswers.h"

#include "tenon/Engines/Parameterized/ViewsEngine.h"
#include "tenon/Services/Workspace/EverySize.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

void prependReason(Answer &answer, const std::string &clause) {
  answer.reason = clause + (clause.empty() || answer.reason.empty() ? "" : "; ") + answer.reason;
}

std::string describeSizes(const SizeReport &report) {
  const Sizes &sizes = report.requestedSizes;
  std::string start = sizes.from == 1 ? "" : "from " + std::to_string(sizes.from) + " ";
  if (report.smallestViolatingSize)
    return "at " + nameOfSize(sizes, *report.smallestViolatingSize);
  if (report.isProved && sizes.to)
    return "for every " + sizes.constant + " from " + std::to_string(sizes.from) + " to " + std::to_string(*sizes.to);
  if (report.isProved)
    return "for every " + sizes.constant + (start.empty() ? "" : " " + start + "on");
  return report.checkedUpTo ? start + "up to " + nameOfSize(sizes, *report.checkedUpTo) : "";
}

//===----------------------------------------------------------------------===//
// Verdicts
//===----------------------------------------------------------------------===//

static SizeReport reportOfTrack(const SizeTrack &track, const Sizes &sizes) {
  bool isSearched = !track.failingSize && !sizes.contains(track.firstUndecidedSize);
  SizeReport report{sizes, isSearched || (track.isProved() && !track.answer.vacuous)};
  report.counterexampleOwner = track.modelOfAnswer;
  if (track.firstUndecidedSize > sizes.from)
    report.checkedUpTo = static_cast<int32_t>(track.firstUndecidedSize - 1);
  report.smallestViolatingSize = track.failingSize;
  if (report.isProved && !isSearched)
    track.proof->addProofToReport(report);
  return report;
}

static Answer answerOfFailure(const SizeTrack &track, const SizeSeries &series) {
  Answer answer = track.answer;
  answer.sizeReport = reportOfTrack(track, series.sizes);
  answer.hasCountsOfOtherGoal = true;
  prependReason(answer, describeSizes(*answer.sizeReport));
  if (track.failingSize != track.firstUndecidedSize)
    answer.notes.push_back("this is the model's own size; the smaller ones from " +
                           nameOfSize(series.sizes, track.firstUndecidedSize) + " on are undecided");
  // A violation at N <= 1 may only mean that the model needs at least two threads, so suggest starting at a higher N.
  if (!track.proof && answer.verdict == Verdict::Violated && !answer.meetsExpectation() && *track.failingSize <= 1)
    answer.notes.push_back("if the goal needs more, " +
                           everyClauseAbove(series.question, series.sizes, track.firstUndecidedSize) +
                           " begins above that size");
  if (track.proof && track.proof->isProved() && track.proof->minProvedSize() <= *track.failingSize)
    answer.notes.emplace_back("internal error: the proof by views has missed this run, which is a fault in Tenon");
  return answer;
}

/// Returns an answer that identifies the same goal as `searched`, but has no verdict, counts, method or evidence.
static Answer emptyAnswerForSameGoal(const Answer &searched) {
  Answer answer;
  answer.kind = searched.kind;
  answer.system = searched.system;
  answer.property = searched.property;
  answer.fairness = searched.fairness;
  answer.expectation = searched.expectation;
  return answer;
}

static std::string whyNextSizeIsUndecided(const SizeTrack &track, const Sizes &sizes) {
  return nameOfSize(sizes, track.firstUndecidedSize) + " is undecided: " +
         track.whyUndecided.value_or("its search takes too long" + optionAdvice("; a large --max-states allows more"));
}

static std::string whyNotProvedForAllSizes(const SizeTrack &track, const Sizes &sizes) {
  if (sizes.to)
    return whyNextSizeIsUndecided(track, sizes);
  if (!track.proof || track.answer.vacuous)
    return "no proof for all sizes: Tenon has none for this kind of goal";
  if (track.proof->isProved())
    return "it is proved from " + nameOfSize(sizes, track.proof->minProvedSize()) + " on, but " +
           whyNextSizeIsUndecided(track, sizes);
  return "no proof for all sizes: " + track.proof->whyNotFound();
}

/// Returns the Unknown answer for a goal that has neither a failing size nor a proof. `interruption` says why the work
/// ended early, or is empty.
static Answer answerOfUndecidedTrack(const SizeTrack &track, const SizeSeries &series,
                                     const std::string &interruption) {
  const Sizes &sizes = series.sizes;
  Answer answer = emptyAnswerForSameGoal(track.answer);
  const SizeReport &report = answer.sizeReport.emplace(reportOfTrack(track, sizes));
  answer.reason = interruption.empty() ? whyNotProvedForAllSizes(track, sizes) : interruption;
  prependReason(answer, report.checkedUpTo ? "searched " + describeSizes(report) : "");
  if (!interruption.empty() || sizes.to || (track.proof && track.proof->isProved()))
    return answer;
  if (track.whyUndecided || !report.checkedUpTo)
    answer.notes.push_back(whyNextSizeIsUndecided(track, sizes));
  if (!track.proof && report.checkedUpTo)
    answer.notes.push_back(everyClauseFor(series.question, {sizes.constant, sizes.from, report.checkedUpTo}) +
                           " asks only about the sizes that were searched");
  return answer;
}

/// Returns the answer for a goal that fails at no searched size. An unexpectedly vacuous goal is reported without a
/// proof for all sizes, since the searched sizes already show that mistake.
static Answer answerWithoutFailure(const SizeTrack &track, const SizeSeries &series, const std::string &interruption) {
  SizeReport report = reportOfTrack(track, series.sizes);
  bool failsAsVacuous =
      report.checkedUpTo && interruption.empty() && track.answer.vacuous && !track.answer.meetsExpectation();
  if (!report.isProved && !failsAsVacuous)
    return answerOfUndecidedTrack(track, series, interruption);

  Answer answer = emptyAnswerForSameGoal(track.answer);
  answer.sizeReport = report;
  answer.verdict = Verdict::Holds;
  answer.vacuous = track.answer.vacuous;
  answer.notes = track.answer.notes;
  answer.method = report.threadsPerView != 0 ? ViewsMethod.str() : track.answer.method;
  if (track.answer.verdict != Verdict::Unknown) {
    answer.verdict = track.answer.verdict;
    answer.reason = track.answer.reason;
  }
  prependReason(answer, describeSizes(report));
  answer.counterexample = track.answer.counterexample;
  if (answer.counterexample)
    answer.reason += "; the run is for " + nameOfSize(series.sizes, track.modelOfAnswer->size);
  return answer;
}

//===----------------------------------------------------------------------===//
// Certificates
//===----------------------------------------------------------------------===//

namespace {

/// Certifies the answers to a question about every N, by searching the relevant sizes again without reductions. This
/// happens after all other work, so that it cannot change a verdict.
class SizeCertifier {
public:
  SizeCertifier(const SizeSeries &series, Workspace &workspace) : series(series), workspace(workspace) {}

  void certify(Answer &answer, const SizeTrack &track);

private:
  const Answer *certifiedAnswerAtSize(int64_t size, const SizeTrack &track);
  void certifySearches(Answer &answer, const SizeTrack &track);

  const SizeSeries &series;
  Workspace &workspace;
  std::map<int64_t, SizedChecker::Outcome> outcomeOfSize;
};

} // namespace

const Answer *SizeCertifier::certifiedAnswerAtSize(int64_t size, const SizeTrack &track) {
  if (!outcomeOfSize.contains(size))
    outcomeOfSize[size] = SizedChecker(workspace, series.sizes, static_cast<int32_t>(size), /*certifies=*/true)
                              .ask(series.question, tuning::MaxCertificationWorkPerSize);
  for (const Answer &answer : outcomeOfSize[size].answers)
    if (track.matchesAnswer(answer) && answer.verdict != Verdict::Unknown)
      return &answer;
  return nullptr;
}

/// Certifies the searches that the answer depends on: the failing size, or the sizes below those that a proof covers,
/// or else all requested sizes.
void SizeCertifier::certifySearches(Answer &answer, const SizeTrack &track) {
  int64_t first = track.failingSize.value_or(series.sizes.from);
  int64_t end = track.failingSize                        ? first + 1
                : answer.sizeReport->threadsPerView != 0 ? track.proof->minProvedSize()
                                                         : track.firstUndecidedSize;
  int64_t size = first;
  for (; size < end; ++size) {
    const Answer *again = certifiedAnswerAtSize(size, track);
    if (again && (again->certified == false || again->verdict != answer.verdict)) {
      answer.certified = false;
      return;
    }
    if (!again || (!again->certified && !again->vacuous))
      break;
    answer.trustsTranslation |= again->trustsTranslation;
  }
  if (size >= end)
    answer.certified = true;
  else if (size > first)
    answer.reason += "; certified up to " + nameOfSize(series.sizes, size - 1);
  else
    answer.notes.push_back("not certified: there is no certificate for " + nameOfSize(series.sizes, size));
}

void SizeCertifier::certify(Answer &answer, const SizeTrack &track) {
  if (answer.verdict == Verdict::Unknown || answer.vacuous)
    return;
  std::optional<bool> isClosed = answer.sizeReport->threadsPerView != 0 ? track.proof->certify() : true;
  if (isClosed == true)
    certifySearches(answer, track);
  else
    answer.certified = isClosed;
  const Budget &budget = workspace.lowering().theBudget();
  if (Budget::Limit limit = budget.exceeded();
      !answer.certified && !track.failingSize && limit != Budget::Limit::None) {
    markUnconfirmed(answer, answer.verdict, "was not certified: " + budget.describe(limit));
    answer.reason = describeSizes(*answer.sizeReport) + ", " + answer.reason;
    answer.sizeReport->isProved = false;
    answer.sizeReport->threadsPerView = 0;
  } else if (!isClosed) {
    answer.notes.emplace_back("not certified: the independent check has no result");
  }
}

std::vector<Answer> answersOfSeries(const SizeSeries &series, Workspace &workspace, Budget::Limit limit) {
  std::string interruption = limit == Budget::Limit::None ? "" : workspace.lowering().theBudget().describe(limit);
  SizeCertifier certifier(series, workspace);
  std::vector<Answer> answers;
  for (const SizeTrack &track : series.tracks) {
    if (series.hasModelErrors && !track.failingSize)
      continue;
    Answer answer =
        track.failingSize ? answerOfFailure(track, series) : answerWithoutFailure(track, series, interruption);
    if (workspace.options().check.certify)
      certifier.certify(answer, track);
    answer.seconds = answers.empty() ? series.seconds : 0;
    answer.work = answers.empty() ? series.workSpent : 0;
    answers.push_back(std::move(answer));
  }
  return answers;
}

} // namespace tenon
