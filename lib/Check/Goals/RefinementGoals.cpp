//===- RefinementGoals.cpp - The goal `refines` ---------------------------===//
//
// If the system is large, the specification becomes a safety property, which the schedule of engines decides. If the
// specification is large, only the part that the system's traces reach is built. Otherwise both sides are composed.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"

#include "tenon/Check/Certify/CertifyRefinement.h"
#include "tenon/Check/Goals/LargeSides.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Check/Goals/Specification.h"
#include "tenon/Check/Runs/WordRuns.h"
#include "tenon/Core/Lts/Subsets.h"
#include "tenon/Lower/Finite/ComparedSystems.h"
#include "tenon/Lower/Memory/SharedLists.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

using namespace llvm;

namespace tenon {

static Answer refinementAnswer(const ComparisonResult &comparison, const Question &question) {
  Answer result;
  result.kind = CheckKind::Refinement;
  result.verdict = comparison.equivalent ? Verdict::Holds : Verdict::Violated;
  if (comparison.equivalent)
    return result;
  result.counterexample = runOfWord(comparison.trace);
  if (comparison.endsInError)
    result.counterexample->ending = Run::Ending::Error;
  if (!comparison.differsOnlyInError)
    result.reason = question.property + " does not have this trace of " + question.system;
  else if (comparison.endsInError)
    result.reason = "this trace can lead " + question.system + " to ERROR, but not " + question.property;
  else
    result.reason = "this trace always leads " + question.property + " to ERROR, but not " + question.system;
  return result;
}

static std::vector<std::string> actionNamesOfRun(const Run &run) {
  std::vector<std::string> word;
  append_range(word, map_range(run.trace, std::mem_fn(&Run::Step::action)));
  return word;
}

/// Replaces the counterexample `word`, which has only labels, by `run`, a run of the system with the same trace. Does
/// nothing without a `run`.
static void replaceTraceWithRun(Run &word, std::optional<Run> run) {
  if (!run)
    return;
  run->visibleLabels = actionNamesOfRun(word);
  // The last action is the violation, so do not report that the system is blocked after it.
  run->componentStatuses.clear();
  if (run->ending != Run::Ending::Error)
    run->ending = Run::Ending::Unfinished;
  word = std::move(*run);
}

/// Determinizes a specification into a safety property that allows exactly its traces. Returns null if that takes more
/// than the `most` work, or if the specification has ERROR, which would allow the system to fail.
static LtsRef safetyPropertyFromTraces(const LtsRef &specification, Work most, const Budget &budget) {
  if (!specification || specification->hasError())
    return nullptr;
  WorkMeter meter(budget, {.maxUnits = most});
  Subsets sets(*specification, Subsets::OnError::Keep);
  LtsBuilder builder(specification->alphabet());
  for (Subsets::Id set = sets.initial(); set < sets.size(); ++set) {
    builder.addState();
    for (Action action = 1; action <= specification->alphabet().size(); ++action) {
      Subsets::Id next = sets.successorSet(set, action);
      builder.addAction(set, action, sets[next].empty() ? ErrorState : next);
      if (!meter.spend(tuning::WorkPerSpecSubsetMember * (1 + sets[set].size() + sets[next].size())))
        return nullptr;
    }
  }
  return std::make_shared<const Lts>(builder.build(specification->name()));
}

/// Lowers a system with data to programs, with the traces of the specification as their monitor. Returns nullopt if
/// that is impossible, as when the specification has data.
static std::optional<ProgramSystem> lowerWithTraceMonitor(const Question &question, Work most, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.system);
  if (!data || model.hasData(question.property))
    return std::nullopt;
  LtsRef property = safetyPropertyFromTraces(
      lowering.lts(*model.findDefinition(question.property), lowering.channelsOf(question.system)).value_or(nullptr),
      most, lowering.theBudget());
  if (!property || namesMissingValue(*property, *data, model))
    return std::nullopt;
  Lowered<ProgramSystem> programs = lowerSystem(*data, lowering);
  if (!programs)
    return std::nullopt;
  Monitor &monitor = programs->monitor.emplace(monitorOf(*property, *programs->terms));
  matchMessageEvents(monitor.program, *data, model, *programs->terms);
  return std::move(*programs);
}

/// Returns the run of a violation, without the property that represented the specification.
static Run runOfSystem(const Finding &finding, const Network *watched) {
  if (const Claim *claim = finding.claim()) {
    auto programs = std::make_shared<ProgramSystem>(*claim->counterexample->programs);
    programs->monitor.reset();
    return runWithoutMonitor(*claim->counterexample, std::move(programs));
  }
  Network system = *watched;
  system.components.erase(system.components.begin());
  return runWithoutMonitor(runOf(*watched, std::get<SafetySearch>(finding.result).error->trace.steps),
                           std::move(system));
}

/// Builds the refinement answer for a violating run that an engine has found. Compares that single run with the
/// specification, so that the reason has the same wording as for a small system.
static Answer answerForViolatingRun(Run run, const Question &question, Lowering &lowering) {
  LtsBuilder builder(lowering.theModel().labels);
  StateId last = builder.addState();
  for (LabelId label : visibleLabelsOf(run)) {
    builder.add(last, label, last + 1);
    last = builder.addState();
  }
  if (run.ending == Run::Ending::Error)
    builder.add(last, LabelTable::Tau, ErrorState);
  Lts line = builder.build(question.system);
  Lowered<LtsRef> specification = lowerSpecification(*lowering.theModel().findDefinition(question.property),
                                                     lowering.channelsOf(question.system), line.alphabet(), lowering);
  Answer result;
  if (!specification) {
    result.reason = specification.error().reason;
    return result;
  }
  // This comparison is cheap, since the specification has been determinized within a small limit before.
  result = refinementAnswer(cantFail(refinesTraces(line, **specification, Budget())), question);
  assert(result.verdict == Verdict::Violated && "the property allows just the traces of the specification");
  replaceTraceWithRun(*result.counterexample, std::move(run));
  return result;
}

static Answer refinementAnswer(const Finding &finding, const Network *watched, const Question &question,
                               Lowering &lowering) {
  Answer result;
  result.verdict = finding.verdict();
  if (result.verdict == Verdict::Violated)
    result = answerForViolatingRun(runOfSystem(finding, watched), question, lowering);
  result.kind = CheckKind::Refinement;
  result.engine = finding.engine->displayName();
  result.work = finding.cost.work;
  if (finding.verdict() == Verdict::Unknown) {
    result.reason = finding.reason.empty() ? lowering.theBudget().describe(finding.limit) : finding.reason;
    result.engineProgress = finding.engineProgress;
  }
  return result;
}

std::optional<Answer> Checker::decideRefinesAsSafety(const Question &question) {
  Work most = options.engines->schedule().headStartWork;
  if (std::optional<ProgramSystem> programs = lowerWithTraceMonitor(question, most, lowering)) {
    // A counterexample should consist of labels, so take it from the network if that is small enough to build.
    bool hasNetwork = lowering.hasSmallParts(*lowering.theModel().findSystem(question.system),
                                             options.engines->schedule().smallSystemStates);
    SafetyAim aim{.wantedCounterexample = hasNetwork ? WantedCounterexample::None : WantedCounterexample::Short};
    Finding finding = decide({.aim = std::move(aim), .programs = &*programs, .jobs = options.jobs}, nullptr);
    if (finding.verdict() == Verdict::Holds || (finding.verdict() == Verdict::Violated && !hasNetwork) ||
        (finding.verdict() == Verdict::Unknown && lowering.theBudget().exceeded() != Budget::Limit::None))
      return refinementAnswer(finding, nullptr, question, lowering);
  }
  std::optional<DefinitionRef> specification = lowering.theModel().findDefinition(question.property);
  Lowered<Network> network = lowering.networkNamed(question.system);
  if (!network || !specification)
    return std::nullopt;
  LtsRef property = safetyPropertyFromTraces(
      lowerSpecification(*specification, lowering.channelsOf(question.system), network->visibleAlphabet(), lowering)
          .value_or(nullptr),
      most, lowering.theBudget());
  if (!property)
    return std::nullopt;
  network->components.insert(network->components.begin(),
                             {question.property, network->restrictToVisible(*network->relabelledToRules(property))});
  Finding finding = decide({.aim = SafetyAim(), .network = &*network, .jobs = options.jobs}, nullptr);
  return refinementAnswer(finding, &*network, question, lowering);
}

std::optional<Answer> Checker::decideRefinesOnTheFly(const Question &question) {
  uint64_t few = options.engines->schedule().smallSystemStates;
  auto isLarge = [&](StringRef side) {
    return !isBetterSearchedWhole(side, lowering, few) && isLargeComparedSystem({lowering, side}, few);
  };
  bool isSystemLarge = isLarge(question.system);
  if (isSystemLarge == isLarge(question.property))
    return std::nullopt;
  if (isSystemLarge)
    return decideRefinesAsSafety(question);
  LtsRef system = lowerRefiningSystem(question.system, lowering, few).value_or(nullptr);
  std::optional<Lts> part =
      system ? specificationReachedBy({lowering, question.property}, *system, lowering.channelsOf(question.system), few)
             : std::nullopt;
  if (!part)
    return std::nullopt;
  std::optional<ComparisonResult> comparison =
      expectedToStdOptional(refinesTraces(*system, *part, lowering.theBudget()));
  if (!comparison)
    return std::nullopt;
  return refinementAnswer(*comparison, question);
}

void Checker::checkRefines(const Question &question) {
  auto compare = [&](const LtsRef &one, const LtsRef &other) -> Expected<Answer> {
    Expected<ComparisonResult> comparison = refinesTraces(*one, *other, lowering.theBudget());
    if (!comparison)
      return comparison.takeError();
    Answer answer = refinementAnswer(*comparison, question);
    if (options.certify && comparison->equivalent)
      setCertified(answer, certifyRefinement(*one, *other, lowering.theBudget()));
    else if (options.certify)
      answer.certified = certifyDifference(*one, *other, *comparison);
    return answer;
  };
  unsigned errors = lowering.theDiagnostics().errorCount();
  // Certification needs both sides composed.
  std::optional<Answer> result = options.certify ? std::nullopt : decideRefinesOnTheFly(question);
  if (lowering.theDiagnostics().errorCount() != errors)
    return;
  if (!result) {
    Lowered<LtsRef> left =
        lowerRefiningSystem(question.system, lowering, options.engines->schedule().smallSystemStates);
    Lowered<LtsRef> right =
        left ? lowerSpecification(*lowering.theModel().findDefinition(question.property),
                                  lowering.channelsOf(question.system), (*left)->alphabet(), lowering)
             : left;
    if (!right)
      return addLoweringLimitResult(question, right.error());
    if (Error error = compare(*left, *right).moveInto(result))
      return addUnknown(question, CheckKind::Refinement, "", toString(std::move(error)));
  }
  // Look for a run with the counterexample's trace only if a user will see the answer. Internal checks, such as those
  // of repair candidates, need none.
  if (std::optional<Run> &run = result->counterexample;
      options.reviewsResults && run && !run->network && !run->programs)
    replaceTraceWithRun(
        *run, findRunWithTrace(actionNamesOfRun(*run), run->ending == Run::Ending::Error, question.system, lowering));
  compareInEnvironment(*result, {lowering, question.system}, {lowering, question.property}, compare,
                       ComparisonKind::Specification);
  addResult(question, std::move(*result));
}

} // namespace tenon
