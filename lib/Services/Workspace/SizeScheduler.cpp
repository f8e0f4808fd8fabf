//===- SizeScheduler.cpp - Alternating searches and proofs ----------------===//

#include "SizeScheduler.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

SizeScheduler::SizeScheduler(Workspace &workspace, std::vector<SizeSeries *> questions)
    : workspace(workspace), allSeries(std::move(questions)), sizes(allSeries.front()->sizes),
      declaredSize(workspace.model().source.constants.lookup(sizes.constant).number()),
      typicalSize(std::max<int64_t>(sizes.from, std::clamp<int64_t>(declaredSize, 2, 4))) {}

void SizeScheduler::run(SizeEffort aim) {
  const Budget &budget = workspace.lowering().theBudget();
  searchNextSize(); // Search once even if the budget is spent, to learn which answers each question produces.
  for (const EffortLimits &next :
       aim == SizeEffort::Full ? std::vector{BriefLimits, ThoroughLimits} : std::vector{BriefLimits}) {
    currentLimits = next;
    for (bool isBusy = true; isBusy && budget.exceeded() == Budget::Limit::None;) {
      isBusy = attemptProofs(/*ofInvariants=*/true);
      isBusy |= attemptProofs(/*ofInvariants=*/false);
      isBusy |= searchNextSize();
    }
  }
  if (aim == SizeEffort::Full)
    searchRequiredSizes();
  for (const SizeSeries *series : allSeries)
    reportWarnings(*series);
}

//===----------------------------------------------------------------------===//
// Searches
//===----------------------------------------------------------------------===//

/// Returns the work limit, scaled up if the user has set a large state limit.
Work SizeScheduler::scaledToStateLimit(Work work) const {
  uint64_t states = workspace.lowering().theBudget().stateLimit();
  return states == UINT64_MAX ? work : std::max(work, SaturatingMultiply(states, WorkPerAllowedState));
}

/// Returns the limit on the total work of a question's searches that one of its results (`track`) justifies, or 0 if
/// that result needs no further size.
Work SizeScheduler::searchWorkLimitOf(const SizeSeries &series, const SizeTrack &track) const {
  if (track.failingSize || track.whyUndecided)
    return 0;
  // Search small sizes even after a proof, since only a search detects vacuity and produces warnings.
  if (track.isProved() && !track.answer.vacuous)
    return series.nextSize <= typicalSize ? BriefLimits.maxSearchWork : 0;
  if (isCompletingRange)
    return SizedChecker::UnlimitedWork;
  bool isHidden = reachesError(series.question.system);
  bool isBelowProof = track.proof && track.proof->isProved() && !track.isProved();
  if (isBelowProof || (series.nextSize <= std::max(typicalSize, declaredSize) && !isHidden))
    return scaledToStateLimit(tuning::MaxEssentialSizeSearchWork);
  bool isUnsettled = (track.proof && !track.isProved()) || !track.answer.meetsExpectation();
  const EffortLimits &own = isUnsettled && !isHidden ? currentLimits : BriefLimits;
  return series.nextSize < sizes.from + own.maxSearchedSizes || series.nextSize <= declaredSize
             ? scaledToStateLimit(own.maxSearchWork)
             : 0;
}

/// Returns the work that the search of the next size may take, or 0 if it should not be searched now.
Work SizeScheduler::searchWorkLimitOf(const SizeSeries &series) const {
  if (series.hasModelErrors || !sizes.contains(series.nextSize))
    return 0;
  Work total = series.workSpent == 0 ? scaledToStateLimit(tuning::MaxEssentialSizeSearchWork) : 0;
  for (const SizeTrack &track : series.tracks)
    total = std::max(total, searchWorkLimitOf(series, track));
  if (total == SizedChecker::UnlimitedWork)
    return total;
  return series.workSpent + series.workOfLastSearch < total ? total - series.workSpent : 0;
}

/// Searches the least size that some question still needs. Returns false if there is none.
bool SizeScheduler::searchNextSize() {
  int64_t size = INT64_MAX;
  for (const SizeSeries *series : allSeries)
    if (searchWorkLimitOf(*series) != 0)
      size = std::min(size, series->nextSize);
  if (size == INT64_MAX)
    return false;
  SizedChecker checker(workspace, sizes, static_cast<int32_t>(size));
  for (SizeSeries *series : allSeries)
    if (series->nextSize == size && searchWorkLimitOf(*series) != 0)
      searchAndRecordSize(*series, checker);
  return true;
}

/// Returns true if the answers contain a failure that the series has not recorded.
static bool hasNewFailure(const SizeSeries &series, ArrayRef<Answer> answers) {
  return any_of(answers, [&](const Answer &answer) {
    auto isKnown = [&](const SizeTrack &track) { return track.failingSize && track.matchesAnswer(answer); };
    return (SizeSeries::isFailure(answer) || answer.unconfirmed) && none_of(series.tracks, isKnown);
  });
}

void SizeScheduler::searchAndRecordSize(SizeSeries &series, SizedChecker &checker) {
  Stopwatch watch;
  SizedChecker::Outcome outcome = checker.ask(series.question, searchWorkLimitOf(series));
  // Retry a new failure with more work, since the work may have run out while its counterexample was being shortened or
  // explained.
  if (outcome.ranOutOfWork && hasNewFailure(series, outcome.answers))
    outcome = checker.ask(series.question, outcome.workSpent + tuning::MaxEssentialSizeSearchWork);
  series.seconds += watch.seconds();
  if (!outcome.errors.empty())
    return handleErrorsAtSize(series, series.nextSize, outcome.errors);
  series.recordNextSize(std::move(outcome));
  for (SizeTrack &track : series.tracks)
    if (!track.proof)
      track.proof = proofFor(series.question, track.answer);
}

/// Searches, without a work limit, the sizes that must be decided but were not reached: the size that the model
/// declares, and the rest of a bounded range. The declared size comes first, because the smaller ones together may use
/// up the budget.
void SizeScheduler::searchRequiredSizes() {
  auto hasTime = [&] { return workspace.lowering().theBudget().exceeded() == Budget::Limit::None; };
  auto lacksWrittenSize = [&](const SizeTrack &track) {
    return !track.failingSize && track.firstUndecidedSize <= declaredSize && !track.isProvedFrom(declaredSize);
  };
  std::optional<SizedChecker> checker;
  for (SizeSeries *series : allSeries) {
    // Skip the declared size if the search of a bounded range continues with it anyway.
    bool comesNext = sizes.to && series->nextSize == declaredSize;
    if (!sizes.contains(declaredSize) || comesNext || series->hasModelErrors ||
        none_of(series->tracks, lacksWrittenSize) || !hasTime())
      continue;
    Stopwatch watch;
    if (!checker)
      checker.emplace(workspace, sizes, static_cast<int32_t>(declaredSize));
    SizedChecker::Outcome outcome = checker->ask(series->question, SizedChecker::UnlimitedWork);
    series->seconds += watch.seconds();
    if (outcome.errors.empty())
      series->recordFailuresAtLaterSize(std::move(outcome));
    else
      handleErrorsAtSize(*series, declaredSize, outcome.errors);
  }
  isCompletingRange = sizes.to.has_value();
  while (isCompletingRange && hasTime() && searchNextSize()) {
  }
}

/// Handles the errors that a model has at some value of N. At a large N of an unbounded range, errors usually come from
/// Tenon's limits on threads, sets and arrays, so they only make the unproved goals unknown. All other errors are
/// reported.
void SizeScheduler::handleErrorsAtSize(SizeSeries &series, int64_t size, ArrayRef<Diagnostic> errors) {
  constexpr int64_t MaxSizeForReportingErrors = 8;
  if (!sizes.to && size > std::max({MaxSizeForReportingErrors, declaredSize, typicalSize}))
    return series.giveUpAtNextSize(errors.front().message);
  series.hasModelErrors = true;
  std::string note = "this is with " + nameOfSize(sizes, size);
  if (size < declaredSize)
    note += "; " + everyClauseAbove(series.question, sizes, size) + " begins above that size";
  for (Diagnostic error : errors)
    reportDiagnosticOnce(std::move(error.note(note)));
}

//===----------------------------------------------------------------------===//
// Proofs
//===----------------------------------------------------------------------===//

SizeProof *SizeScheduler::proofFor(const Question &question, const Answer &answer) {
  const Model &model = workspace.model();
  // In a violated safety answer, `property` names the failing component, so use the question's property instead.
  bool hasOwn = answer.kind == CheckKind::Invariant || answer.isDefaultProperty || answer.property.empty();
  const std::string &property = hasOwn ? answer.property : question.property;
  const ObserverModel *observer = model.findObserver(property);
  bool isForRepair = answer.kind == CheckKind::Repair && (observer || model.findDefinition(property));
  if (answer.kind != CheckKind::Safety && answer.kind != CheckKind::Invariant && !isForRepair)
    return nullptr;
  SizeProof &proof =
      proofs.try_emplace({question.system, property}, workspace, sizes, question.system, property).first->second;
  if (observer && !observer->isInvariant && question.semantics.constraintSemantics != ConstraintReading::Urgent)
    proof.giveUp("the constraints of '" + property + "' are interleaved");
  return &proof;
}

const SizeTrack *SizeScheduler::findTrack(StringRef system, function_ref<bool(const SizeTrack &)> fits) const {
  for (const SizeSeries *series : allSeries)
    for (const SizeTrack &track : series->tracks)
      if (series->question.system == system && !series->hasModelErrors && fits(track))
        return &track;
  return nullptr;
}

/// Returns true if the system is known to reach ERROR at some size. No proof can succeed then, and other goals may fail
/// only as a consequence.
bool SizeScheduler::reachesError(StringRef system) const {
  auto safety = proofs.find({system.str(), ""});
  return safety != proofs.end() &&
         findTrack(system, [&](const SizeTrack &track) { return track.failingSize && track.proof == &safety->second; });
}

/// Makes one proof attempt for each invariant if `ofInvariants`, and otherwise for each other goal. Returns true if
/// there was any attempt.
bool SizeScheduler::attemptProofs(bool ofInvariants) {
  bool hasTried = false;
  for (SizeSeries *series : allSeries) {
    Stopwatch watch;
    for (SizeTrack &track : series->tracks) {
      bool hasTurn = (track.answer.kind == CheckKind::Invariant) == ofInvariants;
      if (hasTurn && track.proof && !track.failingSize && sizes.contains(track.firstUndecidedSize) &&
          !track.proof->isProved() && !series->hasModelErrors)
        hasTried |= attemptProof(track, series->question);
    }
    series->seconds += watch.seconds();
  }
  return hasTried;
}

bool SizeScheduler::attemptProof(SizeTrack &track, const Question &question) {
  if (reachesError(question.system))
    track.proof->giveUp("the system can reach ERROR; see its safety");
  Work allowance = scaledToStateLimit(currentLimits.maxProofWork);
  // The proof of an invariant also rules out ERROR, so the safety goal waits for such a proof and reuses it.
  if (track.answer.kind == CheckKind::Safety && question.property.empty() && !track.answer.isDefaultProperty) {
    auto isInvariant = [](const SizeTrack &other) {
      return other.answer.kind == CheckKind::Invariant && !other.failingSize;
    };
    auto isFound = [&](const SizeTrack &other) { return isInvariant(other) && other.proof->isProved(); };
    auto isPending = [&](const SizeTrack &other) {
      return isInvariant(other) && sizes.contains(other.firstUndecidedSize) && other.proof->canAttempt(allowance);
    };
    if (const SizeTrack *stronger = findTrack(question.system, isFound))
      track.proof = stronger->proof;
    else if (findTrack(question.system, isPending))
      return false;
  }
  if (!track.proof->canAttempt(allowance))
    return false;
  track.proof->attemptNext(track.firstUndecidedSize, allowance);
  return true;
}

//===----------------------------------------------------------------------===//
// Diagnostics
//===----------------------------------------------------------------------===//

/// Reports a diagnostic, unless the same one was already reported at that location. Named warnings are compared by
/// name, since their messages may depend on N.
void SizeScheduler::reportDiagnosticOnce(Diagnostic diagnostic) {
  DiagnosticEngine &diagnostics = workspace.diagnostics();
  auto isSame = [&](const Diagnostic &known) {
    return known.range.Start == diagnostic.range.Start && known.name == diagnostic.name &&
           (!known.name.empty() || known.message == diagnostic.message);
  };
  if (any_of(diagnostics.all(), isSame))
    return;
  // Drop source ranges that the workspace cannot resolve, since the model for each N has its own copy of an imported
  // file.
  for (Diagnostic &part : concat<Diagnostic>(MutableArrayRef(diagnostic), diagnostic.notes))
    if (diagnostics.sourceManager().FindBufferContainingLoc(part.range.Start) == 0)
      part.range = {};
  diagnostics.add(diagnostic);
}

/// Reports the warnings from the largest N that was searched. If that N is below `typicalSize`, they are reported only
/// if it ends the requested range, or if they may explain why a goal fails.
void SizeScheduler::reportWarnings(const SizeSeries &series) {
  int64_t size = series.nextSize - 1;
  bool fails = any_of(series.tracks,
                      [](const SizeTrack &track) { return track.failingSize && !track.answer.meetsExpectation(); });
  for (const Diagnostic &warning : series.warnings)
    if (size >= typicalSize || size == sizes.to || (fails && warning.severity == Severity::Warning))
      reportDiagnosticOnce(warning);
}

} // namespace tenon
