//===- SizeScheduler.cpp - Alternating searches and proofs ----------------===//

#include "SizeScheduler.h"

using namespace llvm;

namespace tenon {

SizeScheduler::SizeScheduler(Workspace &workspace, std::vector<SizeSeries *> questions)
    : workspace(workspace), all(std::move(questions)), sizes(all.front()->sizes),
      declaredSize(workspace.model().source.constants.lookup(sizes.constant).number()),
      typicalSize(std::max<int64_t>(sizes.from, std::clamp<int64_t>(declaredSize, 2, 4))) {}

void SizeScheduler::run(SizeEffort aim) {
  const Budget &budget = workspace.lowering().theBudget();
  searchNextSize(); // Search once even if the budget is spent, to learn which answers each question produces.
  for (const Effort &next : aim == SizeEffort::Verdict ? std::vector{Brief, Thorough} : std::vector{Brief}) {
    effort = next;
    for (bool isBusy = true; isBusy && budget.exceeded() == Budget::Limit::None;) {
      isBusy = attemptProofs(/*ofInvariants=*/true);
      isBusy |= attemptProofs(/*ofInvariants=*/false);
      isBusy |= searchNextSize();
    }
  }
  if (aim == SizeEffort::Verdict)
    searchRequiredSizes();
  for (const SizeSeries *series : all)
    reportWarnings(*series);
}

//===----------------------------------------------------------------------===//
// Searches
//===----------------------------------------------------------------------===//

/// Returns the work limit, scaled up if the user has set a large state limit.
Work SizeScheduler::scaledToStateLimit(Work work) const {
  uint64_t states = workspace.lowering().theBudget().stateLimit();
  return states == UINT64_MAX ? work : std::max(work, SaturatingMultiply(states, WorkPerLimitState));
}

/// Returns the limit on the total work of a question's searches that one of its results (`track`) justifies, or 0 if that result needs no further size.
Work SizeScheduler::allowanceOf(const SizeSeries &series, const SizeTrack &track) const {
  if (track.failsAt || track.whyUndecided)
    return 0;
  // Search small sizes even after a proof, since only a search detects vacuity and produces warnings.
  if (track.isProved() && !track.answer.vacuous)
    return series.next <= typicalSize ? Brief.search : 0;
  if (isCompletingRange)
    return SizedChecker::Unlimited;
  bool isHidden = reachesError(series.question.system);
  bool isBelowProof = track.proof && track.proof->isFound() && !track.isProved();
  if (isBelowProof || (series.next <= std::max(typicalSize, declaredSize) && !isHidden))
    return scaledToStateLimit(NeededWork);
  bool isUnsettled = (track.proof && !track.isProved()) || !track.answer.meetsExpectation();
  const Effort &own = isUnsettled && !isHidden ? effort : Brief;
  return series.next < sizes.from + own.sizeCount || series.next <= declaredSize ? scaledToStateLimit(own.search) : 0;
}

/// Returns the work that the search of the next size may take, or 0 if it should not be searched now.
Work SizeScheduler::allowanceOf(const SizeSeries &series) const {
  if (series.hasModelErrors || !sizes.contains(series.next))
    return 0;
  Work total = series.workSpent == 0 ? scaledToStateLimit(NeededWork) : 0;
  for (const SizeTrack &track : series.tracks)
    total = std::max(total, allowanceOf(series, track));
  if (total == SizedChecker::Unlimited)
    return total;
  return series.workSpent + series.lastWork < total ? total - series.workSpent : 0;
}

/// Searches the least size that some question still needs. Returns false if there is none.
bool SizeScheduler::searchNextSize() {
  int64_t size = INT64_MAX;
  for (const SizeSeries *series : all)
    if (allowanceOf(*series) != 0)
      size = std::min(size, series->next);
  if (size == INT64_MAX)
    return false;
  SizedChecker checker(workspace, sizes, static_cast<int32_t>(size));
  for (SizeSeries *series : all)
    if (series->next == size && allowanceOf(*series) != 0)
      search(*series, checker);
  return true;
}

/// Returns true if the answers contain a failure that the series has not recorded.
static bool hasNewFailure(const SizeSeries &series, ArrayRef<Answer> answers) {
  return any_of(answers, [&](const Answer &answer) {
    auto isKnown = [&](const SizeTrack &track) { return track.failsAt && track.matchesAnswer(answer); };
    return (SizeSeries::isFailure(answer) || answer.unconfirmed) && none_of(series.tracks, isKnown);
  });
}

void SizeScheduler::search(SizeSeries &series, SizedChecker &checker) {
  Stopwatch watch;
  SizedChecker::Outcome outcome = checker.ask(series.question, allowanceOf(series));
  // Retry a new failure with more work, since the work may have run out while its counterexample was being shortened or explained.
  if (outcome.ranOutOfWork && hasNewFailure(series, outcome.answers))
    outcome = checker.ask(series.question, outcome.work + NeededWork);
  series.seconds += watch.seconds();
  if (!outcome.errors.empty())
    return handleErrorsAtSize(series, series.next, outcome.errors);
  series.add(std::move(outcome));
  for (SizeTrack &track : series.tracks)
    if (!track.proof)
      track.proof = proofFor(series.question, track.answer);
}

/// Searches, without a work limit, the sizes that must be decided but were not reached: the size that the model declares, and the rest of a bounded range. The declared size comes first, because the smaller ones together may use up the budget.
void SizeScheduler::searchRequiredSizes() {
  auto hasTime = [&] { return workspace.lowering().theBudget().exceeded() == Budget::Limit::None; };
  auto lacksWrittenSize = [&](const SizeTrack &track) {
    return !track.failsAt && track.next <= declaredSize && !track.isProvedFrom(declaredSize);
  };
  std::optional<SizedChecker> checker;
  for (SizeSeries *series : all) {
    // Skip the declared size if the search of a bounded range continues with it anyway.
    bool comesNext = sizes.to && series->next == declaredSize;
    if (!sizes.contains(declaredSize) || comesNext || series->hasModelErrors ||
        none_of(series->tracks, lacksWrittenSize) || !hasTime())
      continue;
    Stopwatch watch;
    if (!checker)
      checker.emplace(workspace, sizes, static_cast<int32_t>(declaredSize));
    SizedChecker::Outcome outcome = checker->ask(series->question, SizedChecker::Unlimited);
    series->seconds += watch.seconds();
    if (outcome.errors.empty())
      series->addFailures(std::move(outcome));
    else
      handleErrorsAtSize(*series, declaredSize, outcome.errors);
  }
  isCompletingRange = sizes.to.has_value();
  while (isCompletingRange && hasTime() && searchNextSize()) {
  }
}

/// Handles the errors that a model has at some value of N. At a large N of an unbounded range, errors usually come from Tenon's limits on threads, sets and arrays, so they only make the unproved goals unknown. All other errors are reported.
void SizeScheduler::handleErrorsAtSize(SizeSeries &series, int64_t size, ArrayRef<Diagnostic> errors) {
  constexpr int64_t LastSmallSize = 8;
  if (!sizes.to && size > std::max({LastSmallSize, declaredSize, typicalSize}))
    return series.stop(errors.front().message);
  series.hasModelErrors = true;
  std::string note = "this is with " + nameOfSize(sizes, size);
  if (size < declaredSize)
    note += "; " + everyClauseAbove(series.question, sizes, size) + " begins above that size";
  for (Diagnostic error : errors)
    report(std::move(error.note(note)));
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
  if (observer && !observer->isInvariant && question.meaning.reading != ConstraintReading::Urgent)
    proof.giveUp("the constraints of '" + property + "' are interleaved");
  return &proof;
}

const SizeTrack *SizeScheduler::findTrack(StringRef system, function_ref<bool(const SizeTrack &)> fits) const {
  for (const SizeSeries *series : all)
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
         findTrack(system, [&](const SizeTrack &track) { return track.failsAt && track.proof == &safety->second; });
}

/// Makes one proof attempt for each invariant if `ofInvariants`, and otherwise for each other goal. Returns true if
/// there was any attempt.
bool SizeScheduler::attemptProofs(bool ofInvariants) {
  bool hasTried = false;
  for (SizeSeries *series : all) {
    Stopwatch watch;
    for (SizeTrack &track : series->tracks) {
      bool hasTurn = (track.answer.kind == CheckKind::Invariant) == ofInvariants;
      if (hasTurn && track.proof && !track.failsAt && sizes.contains(track.next) && !track.proof->isFound() &&
          !series->hasModelErrors)
        hasTried |= attemptProof(track, series->question);
    }
    series->seconds += watch.seconds();
  }
  return hasTried;
}

bool SizeScheduler::attemptProof(SizeTrack &track, const Question &question) {
  if (reachesError(question.system))
    track.proof->giveUp("the system can reach ERROR; see its safety");
  Work allowance = scaledToStateLimit(effort.proof);
  // The proof of an invariant also rules out ERROR, so the safety goal waits for such a proof and reuses it.
  if (track.answer.kind == CheckKind::Safety && question.property.empty() && !track.answer.isDefaultProperty) {
    auto isInvariant = [](const SizeTrack &other) {
      return other.answer.kind == CheckKind::Invariant && !other.failsAt;
    };
    auto isFound = [&](const SizeTrack &other) { return isInvariant(other) && other.proof->isFound(); };
    auto isPending = [&](const SizeTrack &other) {
      return isInvariant(other) && sizes.contains(other.next) && other.proof->canAttempt(allowance);
    };
    if (const SizeTrack *stronger = findTrack(question.system, isFound))
      track.proof = stronger->proof;
    else if (findTrack(question.system, isPending))
      return false;
  }
  if (!track.proof->canAttempt(allowance))
    return false;
  track.proof->attemptNext(track.next, allowance);
  return true;
}

//===----------------------------------------------------------------------===//
// Diagnostics
//===----------------------------------------------------------------------===//

/// Reports a diagnostic, unless the same one was already reported at that location. Named warnings are compared by name, since their messages may depend on N.
void SizeScheduler::report(Diagnostic diagnostic) {
  DiagnosticEngine &diagnostics = workspace.diagnostics();
  auto isSame = [&](const Diagnostic &known) {
    return known.range.Start == diagnostic.range.Start && known.name == diagnostic.name &&
           (!known.name.empty() || known.message == diagnostic.message);
  };
  if (any_of(diagnostics.all(), isSame))
    return;
  // Drop source ranges that the workspace cannot resolve, since the model for each N has its own copy of an imported file.
  for (Diagnostic &part : concat<Diagnostic>(MutableArrayRef(diagnostic), diagnostic.notes))
    if (diagnostics.sourceManager().FindBufferContainingLoc(part.range.Start) == 0)
      part.range = {};
  diagnostics.add(diagnostic);
}

/// Reports the warnings from the largest N that was searched. If that N is below `typicalSize`, they are reported only if it ends the requested range, or if they may explain why a goal fails.
void SizeScheduler::reportWarnings(const SizeSeries &series) {
  int64_t size = series.next - 1;
  bool fails =
      any_of(series.tracks, [](const SizeTrack &track) { return track.failsAt && !track.answer.meetsExpectation(); });
  for (const Diagnostic &warning : series.warnings)
    if (size >= typicalSize || size == sizes.to || (fails && warning.severity == Severity::Warning))
      report(warning);
}

} // namespace tenon
