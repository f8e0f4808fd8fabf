//===- ThreadsInSystem.cpp - Interfaces over the steps that a system takes -===//

#include "ThreadsInSystem.h"

#include "InterfaceNames.h"
#include "IsolatedDefinition.h"
#include "ListedInterfaces.h"
#include "NeededLetters.h"
#include "WatchedNames.h"

#include "tenon/Engines/Provers/MonitorConstraints.h"
#include "tenon/Front/Sema/BufferMirrors.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

namespace {

class ThreadInterfaceAnalyzer {
public:
  ThreadInterfaceAnalyzer(const SpawnedThreads &threads, const SystemSurvey &survey, Lowering &lowering,
                          const InterfaceQuestion &question, const InterfaceOptions &options)
      : threads(threads), survey(survey), lowering(lowering), question(question), options(options) {}
  Lowered<std::vector<ThreadInterface>> run(const InterfaceLoader &given);

  bool forbidsFallback = false,
       usesSurveyedRanges = false; ///< The values for the members of InterfacesInSystem that have these names.

private:
  Lowered<std::vector<OpenThread>> exploreOpenThreads();
  std::string whyInterfaceHasUnknownAction(const OpenThread &thread, const Lts &interface) const;
  void dropNeedlessLetters(OpenThread &thread, const Lts *interface) const;
  std::string whyFailingRunMayBeAllowed(const OpenThread &thread, const Lts &interface) const;
  void reportFailureOnEveryStart(InterfaceEvidence &found, const OpenThread &thread, const Lts &interface);
  std::optional<InterfaceEvidence> findOrCheckInterface(const OpenThread &thread, const Lts *interface);
  void correctForArtificialErrors(InterfaceEvidence &found, OpenThread thread, const Lts *interface);

  const SpawnedThreads &threads;
  const SystemSurvey &survey;
  Lowering &lowering;
  const InterfaceQuestion &question;
  const InterfaceOptions &options;
  const Model &model = lowering.theModel();
  const Budget &budget = lowering.theBudget();
  const std::string &definition = threads.firstThread().definition;
  const SystemModel &enclosingSystem = *threads.system;
};

} // namespace

static LoweringFailure unsuitableSystemFailure(const Twine &reason) {
  return {Budget::Limit::States, reason.str()};
}

/// Returns the synchronization rules of all parts that are not properties.
static DenseSet<LabelId> syncRulesOfNonProperties(const ProgramSystem &system, const SystemModel &whole,
                                                  const Model &model) {
  DenseSet<LabelId> rules;
  for (auto [leaf, program] : zip(whole.leaves, system.components))
    if (!isWatcher(leaf, model))
      for (LabelId rule : concat<const LabelId>(program.events, program.channels))
        rules.insert(rule);
  return rules;
}

/// Disables the properties outside the definition. A property never blocks a step, so it is no real partner, and its
/// failure must not end the search. Each keeps only the actions that no other part has, and always allows them.
static void disableOuterProperties(ProgramSystem &system, const SystemModel &whole, StringRef definition,
                                   const Model &model) {
  DenseSet<LabelId> ofActors = syncRulesOfNonProperties(system, whole, model);
  std::vector<ComponentOccurrence> copies = occurrencesIn(whole, definition, model);
  for (auto [leaf, program] : zip(whole.leaves, system.components)) {
    auto hasLeaf = [own = &leaf](const ComponentOccurrence &copy) { return copy.leaves.contains(own); };
    if (!isWatcher(leaf, model) || any_of(copies, hasLeaf))
      continue;
    erase_if(program.events, [&](LabelId rule) { return ofActors.contains(rule); });
    program.initial = 0;
    program.locations = {{program.name, /*accepting=*/true, /*end=*/false, {}}};
    program.transitions.clear();
    for (LabelId rule : program.events)
      program.transitions.emplace_back().action.label = rule;
  }
}

/// Returns an action of the monitor that only properties have, if there is one.
static std::optional<LabelId> findPropertyOnlyAction(const ProgramSystem &system, const SystemModel &whole,
                                                     const Model &model) {
  DenseSet<LabelId> known;
  for (LabelId rule : syncRulesOfNonProperties(system, whole, model))
    known.insert(system.visible(rule));
  for (LabelId label : system.monitor->program.events)
    if (!known.contains(label))
      return label;
  return std::nullopt;
}

Lowered<ProgramSystem> lowerWithPropertyMonitor(const SystemModel &whole, StringRef definition, Lowering &lowering,
                                                const InterfaceQuestion &question, ConstraintReading reading) {
  const Model &model = lowering.theModel();
  const Budget &budget = lowering.theBudget();
  const SystemModel *alone = model.findSystem(definition);
  constexpr FeatureSet Handled = FeaturesOfSteps | FeatureSet{Feature::Initially};
  StringRef property = question.propertyName(model);
  if (std::string why = whyDeclined(featuresOf(whole.name, property, model), Handled); !why.empty())
    return std::unexpected(unsuitableSystemFailure(why));
  LtsRef process = question.property ? lowering.lts(*question.property).value_or(nullptr) : nullptr;
  auto fitsProperty = [&](const SystemModel &system) {
    return hasAllNamesUsedByProperty(system, question, lowering) &&
           !(process && namesMissingValue(*process, system, model));
  };
  if (!fitsProperty(whole) && alone && fitsProperty(*alone))
    return std::unexpected(
        unsuitableSystemFailure(property + " does not use the names that the threads have in " + whole.name));
  Lowered<ProgramSystem> system = lowerSystem(whole, lowering);
  if (!system)
    return std::unexpected(system.error());
  disableOuterProperties(*system, whole, definition, model);
  system->reading = reading;
  if (!property.empty()) {
    if (Lowered<void> watched = addMonitor(*system, whole, property, nullptr, lowering); !watched)
      return std::unexpected(watched.error());
    if (!checkMonitorConstraints(*system, lowering.theDiagnostics(), budget))
      return reportedErrors();
  }
  return system;
}

Lowered<SystemSurvey> surveyForThreads(const SpawnedThreads &threads, Lowering &lowering,
                                       const InterfaceQuestion &question, ConstraintReading reading) {
  const Model &model = lowering.theModel();
  const SystemModel &whole = *threads.system;
  Lowered<ProgramSystem> system =
      lowerWithPropertyMonitor(whole, threads.firstThread().definition, lowering, question, reading);
  if (!system)
    return std::unexpected(system.error());
  if (std::optional<LabelId> action = system->monitor ? findPropertyOnlyAction(*system, whole, model) : std::nullopt)
    return std::unexpected(unsuitableSystemFailure(whole.name + " lacks the action '" + model.labels->text(*action) +
                                                   "' of " + question.propertyName(model)));
  return surveySystem(std::move(*system), whole.name, lowering.theBudget());
}

std::string whyPropertyIsRenamed(const SystemModel &whole, Lowering &lowering, const InterfaceQuestion &question) {
  const Model &model = lowering.theModel();
  for (const SystemLeaf &leaf : whole.leaves) {
    if (!isWatcher(leaf, model) || leaf.definition != question.propertyName(model))
      continue;
    if (!leaf.arguments.empty())
      return whole.name + " passes arguments to " + leaf.definition + ", which is asked with its defaults";
    for (LabelId action : labelsOf(leaf, lowering))
      if (labelsInSystem(action, leaf, *model.labels) != std::vector{action})
        return whole.name + " hides or renames '" + model.labels->text(action).str() + "'";
  }
  return "";
}

static bool haveSameStates(const OpenThread &one, const OpenThread &other) {
  const Lts &a = *one.lts, &b = *other.lts;
  return one.notes == other.notes && a.alphabet() == b.alphabet() && a.stateCount() == b.stateCount() &&
         all_of(seq(a.stateCount()), [&](StateId s) { return a.successors(s) == b.successors(s); });
}

Lowered<std::vector<OpenThread>> ThreadInterfaceAnalyzer::exploreOpenThreads() {
  auto isComposedCopy = [&](const SystemLeaf &leaf) { return !leaf.parentLeafIndex && leaf.definition == definition; };
  if (any_of(enclosingSystem.leaves, isComposedCopy))
    return std::unexpected(
        unsuitableSystemFailure(enclosingSystem.name + " also has a " + definition + " that is not spawned"));
  if (peeksIntoBuffers(enclosingSystem))
    return std::unexpected(unsuitableSystemFailure(enclosingSystem.name + " looks into a buffer"));
  if (std::string why = whyPropertyIsRenamed(enclosingSystem, lowering, question); !why.empty())
    return std::unexpected(unsuitableSystemFailure(why));
  std::vector<OpenThread> all;
  for (uint32_t leaf : threads.leaves) {
    if (!isEverStarted(survey, leaf))
      continue;
    Lowered<OpenThread> thread = exploreOpenThread(survey, enclosingSystem, leaf, options.alphabet, budget);
    if (!thread)
      return std::unexpected(thread.error());
    all.push_back(std::move(*thread));
  }
  if (all.empty())
    return std::unexpected(unsuitableSystemFailure("no run of " + enclosingSystem.name + " starts " +
                                                   threads.firstThread().name + " before it ends or fails"));
  for (const std::string &prefix : options.alphabet) {
    auto hasPrefix = [&](LabelId label) { return hasListedPrefix(label, prefix, *model.labels); };
    auto hasLetter = [&](const OpenThread &thread) {
      return any_of(thread.visibleLabels, hasPrefix) ||
             any_of(thread.partsOfCompoundLabel, [&](const auto &letter) { return any_of(letter.second, hasPrefix); });
    };
    if (none_of(all, hasLetter))
      return std::unexpected(unsuitableSystemFailure("no step of the other threads that concerns " + definition +
                                                     " begins with '" + prefix + "'"));
  }
  for (uint32_t leaf : threads.leaves)
    if (!isEverStarted(survey, leaf))
      for (OpenThread &thread : all)
        thread.notes.push_back("no run starts " + enclosingSystem.leaves[leaf].name + " before it ends or fails");
  if (all.size() > 1 && all_of(all, std::bind_front(haveSameStates, std::cref(all.front())))) {
    all.front().name = definition;
    for (const OpenThread &equal : drop_begin(all))
      append_range(all.front().failingRuns, equal.failingRuns);
    all.resize(1);
  }
  return all;
}

/// Returns an explanation if the interface has an action that no other thread performs, or an empty string. The search
/// of the system has found no effect for such an action, so the interface cannot be checked.
std::string ThreadInterfaceAnalyzer::whyInterfaceHasUnknownAction(const OpenThread &thread,
                                                                  const Lts &interface) const {
  for (Action action : interface.alphabet().actions()) {
    LabelId label = model.labels->intern(interface.alphabet().parts(action));
    if (!all_of(lowering.channelsOf(definition).expandChannels(label, thread.lts->alphabet()),
                [&](LabelId message) { return is_contained(thread.visibleLabels, message); }))
      return "'" + model.labels->text(label).str() + "' is no step of the other threads that concerns " + thread.name;
  }
  return "";
}

/// Hides the letters that the interface does not need, unless the user's `interface` mentions one of them.
void ThreadInterfaceAnalyzer::dropNeedlessLetters(OpenThread &thread, const Lts *interface) const {
  Budget limits;
  limits.inherit(budget);
  limits.limitWork(1000 * WorkPerMillisecond / threads.leaves.size());
  OpenThread smaller = thread;
  smaller.visibleLabels = neededLetters(*thread.lts, thread.visibleLabels, limits);
  model.labels->sortUnique(thread.visibleLabels);
  for (LabelId letter : thread.visibleLabels)
    if (!is_contained(smaller.visibleLabels, letter))
      smaller.internalActions.push_back(model.labels->text(letter).str());
  if (!interface || whyInterfaceHasUnknownAction(smaller, *interface).empty())
    thread = std::move(smaller);
}

static void withdrawVerdict(InterfaceEvidence &found, std::string reason) {
  found.verdict = Verdict::Unknown;
  found.reason = std::move(reason);
  found.report.reset();
  found.counterexample.reset();
  found.certified.reset();
}

/// Returns an empty string if the interface forbids every explored run of the system in which the thread fails.
/// Otherwise returns the reason why that is not confirmed.
std::string ThreadInterfaceAnalyzer::whyFailingRunMayBeAllowed(const OpenThread &thread, const Lts &interface) const {
  for (const LtsRef &runs : thread.failingRuns) {
    WordSearch search = findWronglyAllowed(*runs, interface, budget);
    if (search.limit != Budget::Limit::None)
      return budget.describe(search.limit);
    if (search.word)
      return thread.name + " fails in " + enclosingSystem.name + " in a way that no interface describes";
  }
  return "";
}

static bool forbidsEachStart(const OpenThread &thread, const Lts &interface, const Budget &budget) {
  if (thread.startLabels.empty())
    return false;
  // Redirect each start to ERROR. The interface is safe, so it can allow no other path to ERROR.
  const Alphabet &alphabet = thread.lts->alphabet();
  LtsBuilder marked(alphabet);
  marked.copy(*thread.lts, [&](StateId, const Transition &edge) {
    return is_contained(thread.startLabels, alphabet.label(edge.action)) ? ErrorState : edge.target;
  });
  return !findWronglyAllowed(marked.build(thread.name), interface, budget).word;
}

/// Reports a violation if the interface is safe only because it never lets the thread start. The counterexample
/// contains one of the forbidden starts.
void ThreadInterfaceAnalyzer::reportFailureOnEveryStart(InterfaceEvidence &found, const OpenThread &thread,
                                                        const Lts &interface) {
  LtsBuilder starting(interface.alphabet());
  starting.copy(interface);
  StateId started = starting.addState();
  for (Action letter : interface.alphabet().actions())
    if (is_contained(thread.startLabels, interface.alphabet().label(letter)))
      for (StateId state : seq(interface.stateCount()))
        starting.addAction(state, letter, started);
  Lts withStarts = starting.build(interface.name());
  std::optional<InterfaceResult> failed = analyzeOpenThread(thread, lowering, question, options, &withStarts);
  // Confirm that the interface is permissive, because a learned one may forbid more than necessary.
  std::optional<InterfaceResult> weakest = analyzeOpenThread(thread, lowering, question, options, &interface);
  if (!failed || !failed->evidence.counterexample || !weakest || weakest->evidence.verdict != Verdict::Holds ||
      budget.exceeded() != Budget::Limit::None)
    return withdrawVerdict(found, "no interface was found that lets " + thread.name + " start");
  found.verdict = Verdict::Violated;
  found.reason = "in every environment: " + thread.name + " comes to ERROR by itself, whenever it is started";
  found.counterexample = std::move(failed->evidence.counterexample);
  found.report->outcome = InterfaceReport::Outcome::NoEnvironmentSafe;
  found.report->safe = false;
  found.report->automaton.reset();
}

/// Finds or checks the interface of one thread. An interface can have exponentially many states, so the state limit
/// also bounds the work of finding one.
std::optional<InterfaceEvidence> ThreadInterfaceAnalyzer::findOrCheckInterface(const OpenThread &thread,
                                                                               const Lts *interface) {
  Budget limits;
  limits.inherit(budget);
  if (!interface && !options.certify)
    limits.limitWork(SaturatingMultiply(stateLimitOfThreads(budget),
                                        tuning::ThreadInterfaceWorkPerState / threads.leaves.size() + 1));
  Lowering limited = lowering.sibling(limits);
  std::optional<InterfaceResult> judged = analyzeOpenThread(thread, limited, question, options, interface);
  if (!judged)
    return std::nullopt;
  InterfaceEvidence found = std::move(judged->evidence);
  if (found.verdict == Verdict::Unknown && limits.exceeded() == Budget::Limit::States)
    found.reason = "the interface has to follow too many combinations of values" +
                   optionAdvice("; --alphabet can leave steps out, and --max-states raises the limit");
  if (!found.report || found.report->outcome == InterfaceReport::Outcome::NoEnvironmentSafe)
    return found;
  if (std::string why = found.report->safe ? whyFailingRunMayBeAllowed(thread, *judged->automaton) : ""; !why.empty()) {
    withdrawVerdict(found, std::move(why));
    return found;
  }
  if (found.report->outcome == InterfaceReport::Outcome::AllEnvironmentsSafe && found.verdict == Verdict::Holds)
    found.reason = "whatever the order of the steps that the others take in " + enclosingSystem.name;
  found.notes.push_back("it covers only the steps and values that occur in " + enclosingSystem.name +
                        (survey.system.bound ? " within its bound" : "") +
                        (options.alphabet.empty() ? "" : ", and only the accesses that the alphabet lists"));
  if (found.verdict == Verdict::Holds && forbidsEachStart(thread, *judged->automaton, budget))
    reportFailureOnEveryStart(found, thread, *judged->automaton);
  else if (found.report->safe && any_of(thread.failingRuns, std::mem_fn(&Lts::hasError)))
    found.notes.push_back(enclosingSystem.name + " does not keep to it");
  else if (found.report->safe && survey.failedComponents.any())
    found.notes.push_back(enclosingSystem.name + (thread.failingRuns.empty()
                                                      ? " fails in another part, which ends its runs"
                                                      : " fails through an access that is left out"));
  return found;
}

/// Corrects the evidence for *escapes*: steps on which the thread leaves the values that it has in the real system.
/// They were treated as ERROR, but are not faults. So only a run to a real ERROR refutes safety, and a safe interface
/// may forbid too much.
void ThreadInterfaceAnalyzer::correctForArtificialErrors(InterfaceEvidence &found, OpenThread thread,
                                                         const Lts *interface) {
  if (!thread.ltsWithOnlyRealErrors || !found.report || (!interface && thread.internalFailure))
    return;
  if (found.report->safe) {
    if (found.verdict == Verdict::Holds) {
      found.report->permissive = InterfaceReport::Permissiveness::Unknown;
      found.reason += (interface ? " within the values of " : "; it is permissive only within the values of ") +
                      enclosingSystem.name;
    }
    return;
  }
  thread.lts = thread.ltsWithOnlyRealErrors;
  std::optional<InterfaceEvidence> real = interface ? findOrCheckInterface(thread, interface) : std::nullopt;
  if (!real || !real->report || !real->report->wronglyAllowedTrace)
    return withdrawVerdict(found, thread.artificialErrorDescription + ", and is not followed further");
  found.report->wronglyAllowedTrace = std::move(real->report->wronglyAllowedTrace);
  found.counterexample = std::move(real->counterexample);
}

Lowered<std::vector<ThreadInterface>> ThreadInterfaceAnalyzer::run(const InterfaceLoader &given) {
  Lowered<std::vector<OpenThread>> all = exploreOpenThreads();
  if (!all)
    return std::unexpected(all.error());
  std::vector<ThreadInterface> results;
  for (OpenThread &thread : *all) {
    std::string name = interfaceNameOf(thread.name);
    LtsRef interface = given ? given(name) : nullptr;
    if (given && !interface)
      return reportedErrors();
    auto hasCompound = [&](auto isMeant) {
      return any_of(thread.partsOfCompoundLabel,
                    [&](const auto &letter) { return isMeant(model.labels->text(letter.first)); });
    };
    if (interface) {
      forbidsFallback |= (thread.name != definition && interface->name() == name) ||
                         hasCompound([&](StringRef letter) { return interface->alphabet().find(letter).has_value(); });
      if (std::string why = whyInterfaceHasUnknownAction(thread, *interface); !why.empty())
        return std::unexpected(unsuitableSystemFailure(why));
    }
    if (options.alphabet.empty())
      dropNeedlessLetters(thread, interface.get());
    std::optional<InterfaceEvidence> found = findOrCheckInterface(thread, interface.get());
    if (!found)
      return reportedErrors();
    correctForArtificialErrors(*found, thread, interface.get());
    usesSurveyedRanges |= thread.ltsWithOnlyRealErrors != nullptr;
    // Allow a fallback to the isolated definition only where its answer could differ. Its environment can refuse the
    // thread's actions, and treats a step with several accesses as a sequence of single ones.
    forbidsFallback |= !interface && thread.internalFailure && options.alphabet.empty() &&
                       threads.firstThread().component->alphabet.empty();
    if (found->report && found->report->wronglyAllowedTrace)
      forbidsFallback |= !options.alphabet.empty() || !hasCompound([&](StringRef letter) {
        return is_contained(*found->report->wronglyAllowedTrace, letter);
      });
    results.push_back({thread.name, std::move(*found)});
  }
  return results;
}

InterfacesInSystem interfacesInSystem(const SpawnedThreads &threads, const SystemSurvey &survey, Lowering &lowering,
                                      const InterfaceQuestion &question, const InterfaceOptions &options,
                                      const InterfaceLoader &given) {
  if (survey.whyIncomplete)
    return {std::unexpected(*survey.whyIncomplete)};
  ThreadInterfaceAnalyzer judge(threads, survey, lowering, question, options);
  Lowered<std::vector<ThreadInterface>> all = judge.run(given);
  return {std::move(all), judge.forbidsFallback, judge.usesSurveyedRanges};
}

} // namespace tenon
