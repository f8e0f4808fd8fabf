//===- SizeAnswers.cpp - The verdict on all sizes -------------------------===//

#include "SizeAnswers.h"

#include "tenon/Engines/Parameterized/ViewsEngine.h"
#include "tenon/Services/Workspace/EverySize.h"
#include "tenon/Support/Advice.h"

using namespace llvm;

namespace tenon {

void prependReason(Answer &answer, const std::string &clause) {
  answer.reason = clause + (clause.empty() || answer.reason.empty() ? "" : "; ") + answer.reason;
}

std::string describeSizes(const SizeReport &report) {
  const Sizes &sizes = report.asked;
  std::string start = sizes.from == 1 ? "" : "from " + std::to_string(sizes.from) + " ";
  if (report.at)
    return "at " + nameOfSize(sizes, *report.at);
  if (report.isProved)
    return "for every " + sizes.constant + (start.empty() ? "" : " " + start + "on");
  return report.upTo ? start + "up to " + nameOfSize(sizes, *report.upTo) : "";
}

//===----------------------------------------------------------------------===//
// Verdicts
//===----------------------------------------------------------------------===//

static SizeReport reportOfTrack(const SizeTrack &track, const Sizes &sizes) {
  SizeReport report{sizes, track.isProved() && !track.answer.vacuous};
  report.store = track.sized;
  if (track.next > sizes.from)
    report.upTo = static_cast<int32_t>(track.next - 1);
  if (track.hasFailed)
    report.at = static_cast<int32_t>(track.next);
  if (report.isProved)
    track.proof->describe(report);
  return report;
}

static Answer answerOfFailure(const SizeTrack &track, const SizeSeries &series) {
  Answer answer = track.answer;
  answer.every = reportOfTrack(track, series.sizes);
  answer.hasForeignCounts = true;
  prependReason(answer, describeSizes(*answer.every));
  // A thread that is alone may lack a partner, or store only what is there already.
  if (!track.proof && answer.verdict == Verdict::Violated && !answer.asWanted() && track.next <= 1)
    answer.notes.push_back("if the goal needs more, " + sizesAbove(series.question, series.sizes, track.next) +
                           " begins above that size");
  if (track.proof && track.proof->isFound() && track.proof->leastSize() <= track.next)
    answer.notes.emplace_back("internal error: the proof by views has missed this run, which is a fault in Tenon");
  return answer;
}

/// The answer without the counts, the method and the evidence of its one size.
static Answer withoutSearch(const Answer &searched) {
  Answer answer;
  answer.kind = searched.kind;
  answer.system = searched.system;
  answer.property = searched.property;
  answer.fairness = searched.fairness;
  answer.expectation = searched.expectation;
  return answer;
}

static std::string whyNextIsOpen(const SizeTrack &track, const Sizes &sizes) {
  return nameOfSize(sizes, track.next) + " is undecided: " +
         track.whyUndecided.value_or("its search takes too long" + optionAdvice("; a large --max-states allows more"));
}

static std::string whyNotSettled(const SizeTrack &track, const Sizes &sizes) {
  if (!track.proof)
    return whyNextIsOpen(track, sizes);
  if (track.proof->isFound())
    return "it is proved from " + nameOfSize(sizes, track.proof->leastSize()) + " on, but " +
           whyNextIsOpen(track, sizes);
  return "no proof for all sizes: " + track.proof->whyNotFound();
}

/// `interruption` says why the work was not done to its end, and is empty if it was.
static Answer answerWithoutFailure(const SizeTrack &track, const Sizes &sizes, const std::string &interruption) {
  Answer answer = withoutSearch(track.answer);
  const SizeReport &report = answer.every.emplace(reportOfTrack(track, sizes));
  bool isSearchEnough = report.upTo && interruption.empty() && (!track.proof || track.answer.vacuous);
  bool isNextInReason = !isSearchEnough && (!track.proof || track.proof->isFound());
  if ((track.whyUndecided || !report.upTo) && !isNextInReason && interruption.empty())
    answer.notes.push_back(whyNextIsOpen(track, sizes));
  if (!report.isProved && !isSearchEnough) {
    answer.reason = interruption.empty() ? whyNotSettled(track, sizes) : interruption;
    prependReason(answer, report.upTo ? "searched " + describeSizes(report) : "");
    return answer;
  }

  answer.verdict = report.isProved ? Verdict::Holds : track.answer.verdict;
  answer.vacuous = track.answer.vacuous;
  append_range(answer.notes, track.answer.notes);
  answer.method = report.isProved ? ViewsMethod.str() : track.answer.method;
  if (track.answer.verdict != Verdict::Unknown)
    answer.reason = track.answer.reason;
  prependReason(answer, describeSizes(report));
  answer.counterexample = track.answer.counterexample;
  if (answer.counterexample)
    answer.reason += "; the run is for " + nameOfSize(sizes, track.sized->size);
  return answer;
}

/// Nobody expects a question about all sizes to leave out the one that a plain check would search.
static void noteWrittenSize(Answer &answer, const Model &model) {
  const SizeReport &report = *answer.every;
  int32_t written = model.source.constants.lookup(report.asked.constant).number();
  if (!report.isProved && !report.at && report.upTo && *report.upTo < written)
    answer.notes.push_back("the search has not reached the model's own " + nameOfSize(report.asked, written) +
                           optionAdvice("; a large --max-states allows more"));
}

//===----------------------------------------------------------------------===//
// Certificates
//===----------------------------------------------------------------------===//

namespace {

/// Certified searches go without reductions. They come after the rounds, so that they change no verdict.
class SizeCertifier {
public:
  SizeCertifier(const SizeSeries &series, Workspace &workspace) : series(series), workspace(workspace) {}

  void certify(Answer &answer, const SizeTrack &track);

private:
  const Answer *certifiedAt(int64_t size, const SizeTrack &track);
  void certifySearches(Answer &answer, const SizeTrack &track);

  const SizeSeries &series;
  Workspace &workspace;
  std::map<int64_t, SizedChecker::Outcome> outcomes;
};

} // namespace

const Answer *SizeCertifier::certifiedAt(int64_t size, const SizeTrack &track) {
  constexpr Work Patience = 20'000 * WorkPerMillisecond;
  if (!outcomes.contains(size))
    outcomes[size] = SizedChecker(workspace, series.sizes, static_cast<int32_t>(size), /*certifies=*/true)
                         .ask(series.question, Patience);
  for (const Answer &answer : outcomes[size].answers)
    if (track.isContinuedBy(answer) && answer.verdict != Verdict::Unknown)
      return &answer;
  return nullptr;
}

/// These are the size that fails, or those below a proof, or else those that have few states.
void SizeCertifier::certifySearches(Answer &answer, const SizeTrack &track) {
  constexpr uint64_t FewStates = 1000;
  int64_t first = track.hasFailed ? track.next : series.sizes.from;
  int64_t end = track.hasFailed ? first + 1 : track.isProved() ? track.proof->leastSize() : track.next;
  int64_t size = first;
  for (bool isSmall = true; size < end && isSmall; ++size) {
    const Answer *again = certifiedAt(size, track);
    if (again && (again->certified == false || again->verdict != answer.verdict)) {
      answer.certified = false;
      return;
    }
    if (!again || (!again->certified && !again->vacuous))
      break;
    answer.isAfterTranslation |= again->isAfterTranslation;
    isSmall = track.isProved() || (again->method.empty() && again->statistics.states <= FewStates);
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
  std::optional<bool> isClosed = track.isProved() ? track.proof->certify() : true;
  if (isClosed == true)
    certifySearches(answer, track);
  else
    answer.certified = isClosed;
  const Budget &budget = workspace.lowering().theBudget();
  if (Budget::Limit limit = budget.exceeded(); !answer.certified && !track.hasFailed && limit != Budget::Limit::None) {
    leaveUnconfirmed(answer, answer.verdict, "was not certified: " + budget.describe(limit));
    answer.reason = describeSizes(*answer.every) + ", " + answer.reason;
    answer.every->isProved = false;
  } else if (!isClosed) {
    answer.notes.emplace_back("not certified: the independent check has no result");
  }
}

std::vector<Answer> answersOfSeries(const SizeSeries &series, Workspace &workspace, Budget::Limit limit) {
  std::string interruption = limit == Budget::Limit::None ? "" : workspace.lowering().theBudget().describe(limit);
  SizeCertifier certifier(series, workspace);
  std::vector<Answer> answers;
  for (const SizeTrack &track : series.tracks) {
    if (series.isInvalid && !track.hasFailed)
      continue;
    Answer answer =
        track.hasFailed ? answerOfFailure(track, series) : answerWithoutFailure(track, series.sizes, interruption);
    noteWrittenSize(answer, workspace.model());
    if (workspace.options().check.certify)
      certifier.certify(answer, track);
    answer.seconds = answers.empty() ? series.seconds : 0;
    answer.work = answers.empty() ? series.spent : 0;
    answers.push_back(std::move(answer));
  }
  return answers;
}

} // namespace tenon
