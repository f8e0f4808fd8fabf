//===- ThreadInterfaces.cpp - A thread in its system, or in isolation -----===//
//
// A thread is analyzed within its system if it has arguments, an `int` or a shared container, if it relies on what its
// parent does before starting it, if the property names other threads, or if the system lacks the definition's `bound`
// or `initially`. The method maymust starts with the isolated definition if the threads use its default constants.
//
// The environment of an isolated definition can refuse the definition's actions. So the definition may have an
// interface although its threads have none. That interface is then the answer, unless the user has named the system.
//
//===----------------------------------------------------------------------===//

#include "tenon/Engines/Interface/ThreadInterfaces.h"

#include "InterfaceNames.h"
#include "IsolatedDefinition.h"
#include "ListedInterfaces.h"
#include "OutsideAccesses.h"
#include "QuietLowering.h"
#include "SurroundingSystems.h"
#include "ThreadsInSystem.h"

#include "tenon/Check/Goals/DefinitionUses.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// Decides whether to answer for the spawned threads in their system, or for their definition in isolation.
class ThreadInterfaceTask {
public:
  using Results = std::vector<ThreadInterface>;

  ThreadInterfaceTask(const SpawnedThreads &threads, Lowering &lowering, const InterfaceQuestion &question,
                      const InterfaceOptions &options, const InterfaceLoader &given)
      : threads(threads), lowering(lowering), question(question), options(options), loadGivenInterface(given) {}
  Results run();

private:
  std::optional<InterfaceResult> analyzeInIsolation(Lowering &within);
  std::optional<InterfaceResult> analyzeInIsolationQuietly(bool mayDiverge);
  Lowered<SystemSurvey> surveyBriefly();
  std::vector<uint32_t> failingCopies(const SystemSurvey &survey) const;
  bool mayAllowFailure(const InterfaceResult &general, const SystemSurvey &survey, uint32_t copy) const;
  bool isValidForThreads(const InterfaceResult &general, const Lowered<SystemSurvey> &survey) const;
  Results withIsolationNotes(InterfaceResult general, const Lowered<SystemSurvey> &survey,
                             const Twine &cause = "") const;
  Results unknownResults(const LoweringFailure &failure, const Lowered<SystemSurvey> &survey) const;
  bool needsAnalysisInSystem(const Lowered<SystemSurvey> &survey);
  Results analyzeInSystem(bool mayFallBack);

  const SpawnedThreads &threads;
  Lowering &lowering;
  const InterfaceQuestion &question;
  const InterfaceOptions &options;
  const InterfaceLoader &loadGivenInterface;
  const Model &model = lowering.theModel();
  const Budget &budget = lowering.theBudget();
  const std::string &definition = threads.firstThread().definition;
  const SystemModel &enclosingSystem = *threads.system;
  IsolatedDefinition isolatedDefinition{threads, lowering, question};
};

} // namespace

static bool hasVerdict(ArrayRef<ThreadInterface> results, Verdict verdict) {
  return any_of(results, [&](const ThreadInterface &one) { return one.evidence.verdict == verdict; });
}

std::optional<InterfaceResult> ThreadInterfaceTask::analyzeInIsolation(Lowering &within) {
  LtsRef interface = loadGivenInterface ? loadGivenInterface(interfaceNameOf(definition)) : nullptr;
  if (loadGivenInterface && !interface)
    return std::nullopt;
  InterfaceOptions how = options;
  if (outsideUsesOf(isolatedDefinition.system(), model).empty() &&
      !whyUnbounded(isolatedDefinition.system(), within).empty())
    how.method = InterfaceOptions::Method::MayMust;
  return analyzeDefinition(within, question, how, interface.get());
}

/// Analyzes the isolated definition without diagnostics. If `mayDiverge`, predicate discovery may not terminate on a
/// growing integer, so it gets a time limit (the solver does not count its work).
std::optional<InterfaceResult> ThreadInterfaceTask::analyzeInIsolationQuietly(bool mayDiverge) {
  QuietLowering quiet(lowering);
  quiet.lowering.memo<ProvedSafeQuestions>() = lowering.memo<ProvedSafeQuestions>();
  if (mayDiverge && !whyInfinite(isolatedDefinition.system()).empty())
    quiet.limits.limitTo(tuning::MaxPredicateFallbackSeconds);
  return analyzeInIsolation(quiet.lowering);
}

Lowered<SystemSurvey> ThreadInterfaceTask::surveyBriefly() {
  QuietLowering quiet(lowering);
  quiet.limits.limitWork(tuning::MaxOptionalSurveyWork);
  return surveyForThreads(threads, quiet.lowering, question, options.reading);
}

/// Returns the instances of the definition, spawned or composed, that fail in an explored run of the system. A failure
/// of the property, or of a thread that the instance starts, counts too.
std::vector<uint32_t> ThreadInterfaceTask::failingCopies(const SystemSurvey &survey) const {
  std::vector<uint32_t> failedComponents;
  for (auto [number, leaf] : enumerate(enclosingSystem.leaves))
    if (leaf.definition == definition && failsInSystem(survey, threadAndDescendants(number, enclosingSystem)))
      failedComponents.push_back(number);
  return failedComponents;
}

/// Returns true if the interface may allow a run of the system in which this instance fails.
bool ThreadInterfaceTask::mayAllowFailure(const InterfaceResult &general, const SystemSurvey &survey,
                                          uint32_t copy) const {
  Lowered<ThreadWithEnvironment> thread = threadWithEnvironment(survey, enclosingSystem, copy);
  if (!thread || !general.automaton)
    return true;
  LtsRef runs =
      runsOverDefinitionAlphabet(survey, *thread, options.alphabet, isolatedDefinition.isolatedLabelsOfThread(copy),
                                 general.automaton->alphabet(), general.letterByCondition);
  WordSearch search = findWronglyAllowed(*runs, *general.automaton, budget);
  return search.word || search.limit != Budget::Limit::None;
}

/// Returns true if a label of the alphabet combines several accesses, as `x.read.0.write.1` does. Only the interface of
/// a thread in its system has such labels; the isolated definition would treat one as an action without effect.
static bool hasCompoundLetter(const Alphabet &alphabet, const OutsideUses &uses) {
  return any_of(make_first_range(uses), [&](StringRef variable) {
    return any_of(alphabet.startingWith(readPath(variable)),
                  [&](LabelId access) { return alphabet.startingWith(alphabet.table()->path(access)).size() > 1; });
  });
}

/// Returns true if the answer for the isolated definition is also valid for the threads that the system spawns.
bool ThreadInterfaceTask::isValidForThreads(const InterfaceResult &general, const Lowered<SystemSurvey> &survey) const {
  const InterfaceEvidence &found = general.evidence;
  // The isolated definition may fail only for an argument that the system never passes.
  if (!loadGivenInterface && found.verdict == Verdict::Violated)
    return !isolatedDefinition.threadsHaveOtherArguments();
  if (loadGivenInterface && general.automaton &&
      hasCompoundLetter(general.automaton->alphabet(), outsideUsesOf(isolatedDefinition.system(), model)))
    return false;
  return !survey || !found.report || !found.report->safe ||
         none_of(failingCopies(*survey), [&](uint32_t copy) { return mayAllowFailure(general, *survey, copy); });
}

/// Returns the answer for the isolated definition, with notes that it is not about the spawned threads.
ThreadInterfaceTask::Results ThreadInterfaceTask::withIsolationNotes(InterfaceResult general,
                                                                     const Lowered<SystemSurvey> &survey,
                                                                     const Twine &cause) const {
  InterfaceEvidence &found = general.evidence;
  if (isolatedDefinition.threadsHaveOtherConstants())
    weakenForOtherConstants(found, definition, lowering);
  found.notes.push_back(
      (definition + " is taken by itself, and not as " + enclosingSystem.name + " starts it" + cause).str());
  if (found.verdict == Verdict::Holds && survey && !failingCopies(*survey).empty())
    found.notes.push_back("it fails in " + enclosingSystem.name +
                          optionAdvice("; --system asks about its threads there"));
  else if (found.verdict == Verdict::Holds && survey && survey->failedComponents.any())
    found.notes.push_back(enclosingSystem.name + " fails in another part");
  if (found.report && found.report->safe && (!survey || survey->whyIncomplete))
    found.notes.push_back("it was not tested on all runs of " + enclosingSystem.name +
                          ", which may do what it does not cover");
  return {{definition, std::move(found)}};
}

ThreadInterfaceTask::Results ThreadInterfaceTask::unknownResults(const LoweringFailure &failure,
                                                                 const Lowered<SystemSurvey> &survey) const {
  if (!failure.isLimit())
    return {};
  ThreadInterface result{threads.leaves.size() == 1 ? threads.firstThread().name : definition, {}};
  result.evidence.reason = failure.reason;
  result.evidence.technique = loadGivenInterface ? GivenMethod : ConstructMethod;
  if (survey && !failingCopies(*survey).empty())
    result.evidence.notes.push_back("it fails in " + enclosingSystem.name);
  return {std::move(result)};
}

ThreadInterfaceTask::Results ThreadInterfaceTask::analyzeInSystem(bool mayFallBack) {
  Lowered<SystemSurvey> survey = surveyForThreads(threads, lowering, question, options.reading);
  auto [all, forbidsFallback, usesSurveyedRanges] =
      survey ? interfacesInSystem(threads, *survey, lowering, question, options, loadGivenInterface)
             : InterfacesInSystem{std::unexpected(survey.error())};
  if (!mayFallBack || forbidsFallback || (!all && !all.error().hasTooManyStates()))
    return all ? std::move(*all) : unknownResults(all.error(), survey);
  if (!all) {
    std::optional<InterfaceResult> general = analyzeInIsolation(lowering);
    if (!general)
      return {};
    return isValidForThreads(*general, survey)
               ? withIsolationNotes(std::move(*general), survey, ", because " + all.error().reason)
               : unknownResults(all.error(), survey);
  }
  // Try the isolated definition, which may have an interface although its threads have none: its environment can refuse
  // its actions, and predicate abstraction needs no ranges.
  bool mayHold = hasVerdict(*all, Verdict::Violated)
                     ? !isolatedDefinition.threadsHaveOtherConstants()
                     : hasVerdict(*all, Verdict::Unknown) &&
                           (loadGivenInterface || !whyInfinite(isolatedDefinition.system()).empty());
  std::optional<InterfaceResult> general =
      mayHold ? analyzeInIsolationQuietly(usesSurveyedRanges || loadGivenInterface) : std::nullopt;
  Verdict verdict = general ? general->evidence.verdict : Verdict::Unknown;
  if (verdict != Verdict::Unknown && verdict != mergeThreadInterfaces(*all).verdict &&
      isValidForThreads(*general, survey))
    return withIsolationNotes(std::move(*general), survey);
  return std::move(*all);
}

/// Returns true if the isolated definition has no interface that is valid for its threads.
bool ThreadInterfaceTask::needsAnalysisInSystem(const Lowered<SystemSurvey> &survey) {
  std::optional<InterfaceResult> general = analyzeInIsolationQuietly(/*mayDiverge=*/true);
  return general && (general->evidence.verdict != Verdict::Holds || !isValidForThreads(*general, survey));
}

ThreadInterfaceTask::Results ThreadInterfaceTask::run() {
  if (threads.isNamedByUser || !isolatedDefinition.isQuestionApplicable(options.reading))
    return analyzeInSystem(/*mayFallBack=*/false);
  if (options.method == InterfaceOptions::Method::MayMust ? isolatedDefinition.threadsHaveOtherConstants()
                                                          : isolatedDefinition.isConstrainedBySystem())
    return analyzeInSystem(/*mayFallBack=*/true);
  Lowered<SystemSurvey> survey = surveyBriefly();
  // Check the user's interface against the threads in their system if finding an interface would analyze them there.
  if (loadGivenInterface && survey &&
      ThreadInterfaceTask(threads, lowering, question, options, {}).needsAnalysisInSystem(survey))
    return analyzeInSystem(/*mayFallBack=*/true);
  std::optional<InterfaceResult> general = analyzeInIsolation(lowering);
  if (!general)
    return {};
  if (!isValidForThreads(*general, survey))
    return analyzeInSystem(/*mayFallBack=*/false);
  // The threads may have an interface although their definition has none, for example if their parent initializes
  // shared variables before it starts them.
  if (!loadGivenInterface && general->evidence.verdict != Verdict::Holds && survey &&
      (!survey->whyIncomplete || failingCopies(*survey).empty()))
    if (Results all = analyzeInSystem(/*mayFallBack=*/false);
        all.empty() || mergeThreadInterfaces(all).verdict == Verdict::Holds)
      return all;
  return withIsolationNotes(std::move(*general), survey);
}

std::vector<ThreadInterface> interfacesOfThreads(const SpawnedThreads &threads, Lowering &lowering,
                                                 const InterfaceQuestion &question, const InterfaceOptions &options,
                                                 const InterfaceLoader &given) {
  std::vector<ThreadInterface> all = ThreadInterfaceTask(threads, lowering, question, options, given).run();
  if (threads.isNamedByUser || all.empty())
    return all;
  // Check the instances in the other systems too, but report them only if the answer does not hold there.
  const std::string &definition = threads.firstThread().definition;
  for (const SystemModel *system : topLevelAndGoalSystems(lowering)) {
    auto isComposedHere = [&](const DefinitionUse &use) { return use.system == system->name && !use.isSpawned; };
    if (system == threads.system || mergeThreadInterfaces(all).verdict != Verdict::Holds)
      continue;
    std::vector<ThreadInterface> more;
    if (std::optional<SpawnedThreads> others = findSpawnedThreads(lowering.theModel(), definition, system->name)) {
      others->isNamedByUser = false;
      more = ThreadInterfaceTask(*others, lowering, question, options, given).run();
    } else if (none_of(usesOfDefinition(definition, lowering), isComposedHere)) {
      continue;
    } else if (LtsRef interface = given ? given(interfaceNameOf(definition)) : nullptr; interface || !given) {
      if (auto found = interface ? checkInterface(lowering, question, *interface, options)
                                 : findInterface(lowering, question, options))
        more.push_back({definition, std::move(*found)});
    }
    if (more.empty())
      return {};
    for (ThreadInterface &one : more)
      if (one.evidence.verdict != Verdict::Holds)
        all.emplace_back(std::move(one)).evidence.notes.push_back("this is about a copy in " + system->name);
  }
  return all;
}

InterfaceEvidence mergeThreadInterfaces(ArrayRef<ThreadInterface> all) {
  auto badness = [](const ThreadInterface &one) {
    const InterfaceEvidence &found = one.evidence;
    return std::tuple(found.certified == false, found.verdict == Verdict::Violated, found.verdict == Verdict::Unknown,
                      found.report && found.report->outcome == InterfaceReport::Outcome::SomeEnvironmentsSafe);
  };
  InterfaceEvidence worst = std::ranges::max_element(all, {}, badness)->evidence;
  if (all.size() == 1)
    return worst;
  std::string sources;
  for (const auto &[name, found] : all) {
    worst.notes.push_back("for " + name + ": " + found.reason);
    if (found.report && found.report->automaton)
      sources += found.report->automaton->source;
  }
  if (worst.report && worst.report->automaton)
    worst.report->automaton->source = std::move(sources);
  return worst;
}

} // namespace tenon
