//===- RefinementGoals.cpp - The goal `refines` ---------------------------===//
//
// For a large system, the specification becomes a safety property, which the schedule decides. Of a large
// specification, only the part is built that the system leads to. Otherwise both sides are composed.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"

#include "tenon/Check/Certify/CertifyRefinement.h"
#include "tenon/Check/Goals/LargeSides.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Check/Goals/Specification.h"
#include "tenon/Check/Runs/WordRuns.h"
#include "tenon/Core/Lts/Subsets.h"
#include "tenon/Lower/ProgramLowering.h"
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

static std::vector<std::string> wordOf(const Run &run) {
  std::vector<std::string> word;
  append_range(word, map_range(run.trace, std::mem_fn(&Run::Step::action)));
  return word;
}

/// Replaces a mere word by a run of the system that does it, if there is one.
static void replaceWord(Run &word, std::optional<Run> run) {
  if (!run)
    return;
  run->word = wordOf(word);
  // The last action is at fault, so it is beside the point that the system cannot go on.
  run->leaves.clear();
  if (run->ending != Run::Ending::Error)
    run->ending = Run::Ending::Open;
  word = std::move(*run);
}

/// The property that allows just the traces of a specification. It is null if that takes more than the `most` work, or
/// if the specification has ERROR, which would allow the system to fail.
static LtsRef propertyOfTraces(const LtsRef &specification, Work most, const Budget &budget) {
  constexpr Work WorkOfMember = 20;
  if (!specification || specification->hasError())
    return nullptr;
  WorkMeter meter(budget, {.most = most});
  Subsets sets(*specification, Subsets::OnError::Keep);
  LtsBuilder builder(specification->alphabet());
  for (Subsets::Id set = sets.initial(); set < sets.size(); ++set) {
    builder.addState();
    for (Action action = 1; action <= specification->alphabet().size(); ++action) {
      Subsets::Id next = sets.after(set, action);
      builder.addAction(set, action, sets[next].empty() ? ErrorState : next);
      if (!meter.spend(WorkOfMember * (1 + sets[set].size() + sets[next].size())))
        return nullptr;
    }
  }
  return std::make_shared<const Lts>(builder.build(specification->name()));
}

/// The programs of a system with data, which the traces of a specification without data watch.
static std::optional<ProgramSystem> watchedByTraces(const Question &question, Work most, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.system);
  if (!data || model.hasData(question.property))
    return std::nullopt;
  LtsRef property =
      propertyOfTraces(lowering.lts(*model.findDefinition(question.property), lowering.channelsOf(question.system)),
                       most, lowering.theBudget());
  if (!property || namesMissingValue(*property, *data, model))
    return std::nullopt;
  std::optional<ProgramSystem> programs = lowerSystem(*data, lowering);
  if (!programs)
    return std::nullopt;
  Monitor &monitor = programs->monitor.emplace(monitorOf(*property, *programs->terms));
  followValues(monitor.program, *data, model, *programs->terms);
  return programs;
}

static Answer refinementAnswer(const Finding &finding, const Question &question, const Lowering &lowering) {
  ComparisonResult comparison;
  comparison.equivalent = finding.verdict() != Verdict::Violated;
  if (const auto *search = std::get_if<SafetySearch>(&finding.found); search && search->error) {
    for (const Step &step : search->error->trace.steps)
      if (step.label != LabelTable::Tau)
        comparison.trace.push_back(lowering.theModel().labels->text(step.label).str());
  }
  Answer result = refinementAnswer(comparison, question);
  result.verdict = finding.verdict();
  if (const Claim *claim = finding.claim())
    result.counterexample = claim->counterexample;
  result.engine = finding.engine->title();
  result.work = finding.work;
  if (result.verdict == Verdict::Unknown) {
    result.reason = finding.reason.empty() ? lowering.theBudget().describe(finding.limit) : finding.reason;
    result.attempts = finding.attempts;
  }
  return result;
}

std::optional<Answer> Checker::refinesAsSafety(const Question &question) {
  Work most = options.engines->schedule().openingWork;
  if (std::optional<ProgramSystem> programs = watchedByTraces(question, most, lowering)) {
    // The trace of a violation consists of labels, so it comes from the network if that is at hand.
    bool hasNetwork = lowering.hasSmallParts(*lowering.theModel().findSystem(question.system),
                                             options.engines->schedule().openingStates);
    Finding finding = decide(
        {.aim = SafetyAim(), .programs = &*programs, .jobs = options.jobs, .wantsOnlyProof = hasNetwork}, nullptr);
    if (finding.verdict() == Verdict::Holds || (finding.verdict() == Verdict::Violated && !hasNetwork) ||
        (finding.verdict() == Verdict::Unknown && lowering.theBudget().exceeded() != Budget::Limit::None))
      return refinementAnswer(finding, question, lowering);
  }
  std::optional<DefinitionRef> specification = lowering.theModel().findDefinition(question.property);
  std::optional<Network> network = lowering.networkNamed(question.system);
  if (!network || !specification)
    return std::nullopt;
  LtsRef property = propertyOfTraces(
      lowerSpecification(*specification, lowering.channelsOf(question.system), network->visibleAlphabet(), lowering),
      most, lowering.theBudget());
  if (!property)
    return std::nullopt;
  network->components.insert(network->components.begin(),
                             {question.property, network->seenPartOf(*network->overRules(property))});
  Finding finding = decide({.aim = SafetyAim(), .network = &*network, .jobs = options.jobs}, nullptr);
  Answer result = refinementAnswer(finding, question, lowering);
  if (const auto *search = std::get_if<SafetySearch>(&finding.found); search && search->error) {
    Run watched = runOf(*network, search->error->trace.steps);
    network->components.erase(network->components.begin());
    replaceWord(*result.counterexample, unwatchedRun(watched, std::move(*network)));
  }
  return result;
}

std::optional<Answer> Checker::refinesOnDemand(const Question &question) {
  uint64_t few = options.engines->schedule().openingStates;
  bool isSystemLarge = isLargeSide({lowering, question.system}, few);
  if (isSystemLarge == isLargeSide({lowering, question.property}, few))
    return std::nullopt;
  if (isSystemLarge)
    return refinesAsSafety(question);
  LtsRef system = lowering.ltsNamed(question.system);
  if (const SystemModel *data = lowering.theModel().findSystem(question.property);
      system && data && !lowering.hasSmallParts(*data, few))
    if (std::optional<ComparisonResult> comparison = refinesPrograms(*system, {lowering, question.property}))
      return refinementAnswer(*comparison, question);
  std::optional<Network> network = lowering.networkNamed(question.property);
  if (!system || !network)
    return std::nullopt;
  // A label that stands for all values of a channel is replaced by these only in the whole specification.
  std::vector<LabelId> labels = network->visibleAlphabet().labels();
  if (lowering.channelsOf(question.system).overValues(labels, system->alphabet()) != labels)
    return std::nullopt;
  std::optional<Lts> part = partAlong(*network, *system, lowering.theBudget());
  if (!part)
    return std::nullopt;
  Lts watcher = blocking(*part, watchedMessages(question.property, system->alphabet(), lowering));
  std::optional<ComparisonResult> comparison =
      expectedToStdOptional(refinesTraces(*system, watcher, lowering.theBudget()));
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
  // The independent check reads both sides whole.
  std::optional<Answer> result = options.certify ? std::nullopt : refinesOnDemand(question);
  if (lowering.theDiagnostics().errorCount() != errors)
    return;
  if (!result) {
    LoweredLts left = lowering.ltsNamed(question.system);
    LoweredLts right = left ? lowerSpecification(*lowering.theModel().findDefinition(question.property),
                                                 lowering.channelsOf(question.system), left->alphabet(), lowering)
                            : left;
    if (!right)
      return addLimit(question, right.failure());
    if (Error error = compare(left, right).moveInto(result))
      return addUnknown(question, CheckKind::Refinement, "", toString(std::move(error)));
  }
  // Nobody reads an answer that is not reviewed, such as that about a candidate for a repair.
  if (std::optional<Run> &run = result->counterexample; options.review && run && !run->network && !run->programs)
    replaceWord(*run, runDoing(wordOf(*run), run->ending == Run::Ending::Error, question.system, lowering));
  compareAmongOthers(*result, {lowering, question.system}, {lowering, question.property}, compare);
  add(question, std::move(*result));
}

} // namespace tenon
