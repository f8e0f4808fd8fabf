//===- ThreadInterfaces.cpp - A thread in its system, or by itself --------===//

#include "tenon/Engines/Interface/ThreadInterfaces.h"

#include "InterfaceNames.h"
#include "ListedInterfaces.h"
#include "NeededLetters.h"
#include "OutsideAccesses.h"

#include "tenon/Check/Goals/OpenConditions.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Check/Goals/Question.h"
#include "tenon/Engines/Provers/MonitorConstraints.h"
#include "tenon/Front/Sema/BufferViews.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/UnboundedData.h"
#include "tenon/Support/Advice.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

std::optional<SpawnedThreads> findSpawnedThreads(const Model &model, StringRef name, StringRef system) {
  if (all_of(model.components, [](const ComponentModel &component) { return component.threads.empty(); }))
    return std::nullopt;
  std::vector<const SystemModel *> systems, others = compositionsOf(model);
  for (const Goal &goal : model.goals)
    systems.push_back(model.findSystem(systemOf(goal).empty() ? StringRef(goal.subject.text) : systemOf(goal)));
  stable_sort(others, [](const SystemModel *a, const SystemModel *b) { return a->leaves.size() > b->leaves.size(); });
  append_range(systems, others);
  for (const SystemModel *whole : systems) {
    if (!whole || (!system.empty() && whole->name != system))
      continue;
    SpawnedThreads threads{whole};
    for (auto [number, leaf] : enumerate(whole->leaves))
      if (leaf.parent && (leaf.definition == name || withDots(leaf.name) == withDots(name.str())))
        threads.leaves.push_back(number);
    if (threads.leaves.empty())
      continue;
    threads.isChosen = !system.empty() || threads.first().definition != name;
    return threads;
  }
  return std::nullopt;
}

namespace {

class ThreadInterfaceTask {
public:
  using Results = std::vector<ThreadInterface>;

  ThreadInterfaceTask(const SpawnedThreads &threads, Lowering &lowering, const InterfaceQuestion &question,
                      const InterfaceOptions &options, const GivenInterfaces &given)
      : threads(threads), lowering(lowering), question(question), options(options), given(given) {}
  Results run();

private:
  bool hasPropertyNames(const SystemModel &system) const;
  bool canStandAlone() const;
  bool watchesThreads() const;
  bool hasOtherConstants() const;
  bool hasOtherArguments() const;
  bool sharesWholeValues() const;
  Results byDefinition(Lowering &within);
  bool isRefutedInSystem(const InterfaceReport &general) const;
  Results labelled(Results general, const Twine &cause) const;
  Results unlessDefinitionHolds(Results inSystem);
  Results despite(const LoweringFailure &failure);

  Lowered<SystemSurvey> survey();
  Lowered<std::vector<OpenThread>> openThreads();
  std::string whyForeign(const OpenThread &thread, const Lts &interface) const;
  void dropNeedlessLetters(OpenThread &thread, const Lts *interface) const;
  std::optional<InterfaceEvidence> judge(const OpenThread &thread, const Lts *interface);
  void discountEscapes(InterfaceEvidence &found, OpenThread thread, const Lts *interface);
  Lowered<Results> bySystem();

  const SpawnedThreads &threads;
  Lowering &lowering;
  const InterfaceQuestion &question;
  const InterfaceOptions &options;
  const GivenInterfaces &given;
  const Model &model = lowering.theModel();
  const Budget &budget = lowering.theBudget();
  const std::string &definition = threads.first().definition;
  const SystemModel &whole = *threads.system;
  const SystemModel *alone = model.findSystem(definition);
  std::vector<OpenThread> opened; ///< It is empty unless the system has been listed.
  bool isGivenForSystem = false;  ///< A given interface has the name of one thread, or names a compound letter.
  bool isGivenRefuted = false;    ///< It allows a harmful word that the definition cannot excuse.
  bool isConfined = false;        ///< An integer has got the range that it has in the system.
};

} // namespace

static LoweringFailure notInSystem(const Twine &reason) {
  return {Budget::Limit::States, reason.str()};
}

static bool hasVerdict(ArrayRef<ThreadInterface> results, Verdict verdict) {
  return any_of(results, [&](const ThreadInterface &one) { return one.evidence.verdict == verdict; });
}

//===----------------------------------------------------------------------===//
// The definition by itself
//===----------------------------------------------------------------------===//

bool ThreadInterfaceTask::hasPropertyNames(const SystemModel &system) const {
  const ObserverModel *observer = model.findObserver(question.propertyName(model));
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  return !observer || bindObserver(*observer, system, model, unheard);
}

/// Whether the question means for the definition by itself what it means for its threads.
bool ThreadInterfaceTask::canStandAlone() const {
  if (threads.isChosen || !alone || !alone->leaves.front().component->needsArguments.empty() ||
      !hasPropertyNames(*alone))
    return false;
  std::vector<const VariableModel *> shared;
  for (const ComponentModel &component : model.components)
    append_range(shared, make_pointer_range(component.shared));
  return !isGivenForSystem && !hasOtherConstants() && !watchesThreads() &&
         whyJointStoresMatter(*alone, question.observer, model).empty() &&
         whyConditionsAreOpen(*alone, question.observer, shared, model).empty();
}

static std::vector<LabelId> actionsAndChannelsOf(const ComponentModel &component, const Model &model) {
  std::vector<LabelId> labels = component.alphabet;
  for (uint32_t channel : concat<const uint32_t>(component.reads, component.writes))
    labels.push_back(model.channels[channel].label);
  return labels;
}

static bool descendsFrom(const SystemLeaf &leaf, ArrayRef<uint32_t> threads, const SystemModel &system) {
  return leaf.parent &&
         (is_contained(threads, *leaf.parent) || descendsFrom(system.leaves[*leaf.parent], threads, system));
}

/// Whether one of these threads starts another that has a different name in the definition by itself.
static bool renamesDescendants(const SpawnedThreads &threads, const SystemModel &alone) {
  std::vector<std::string> inSystem, byItself;
  for (const SystemLeaf &leaf : threads.system->leaves)
    if (descendsFrom(leaf, threads.leaves, *threads.system))
      inSystem.push_back(leaf.name);
  for (const SystemLeaf &leaf : alone.leaves)
    if (leaf.parent)
      byItself.push_back(leaf.name);
  return inSystem != byItself;
}

/// The names that do not mean the same in the system: those that it gives to the actions of the threads and their
/// descendants, and those that it takes from their channels and from the descendants.
static std::vector<LabelId> namesOfSystem(const SpawnedThreads &threads, const SystemModel &alone, const Model &model) {
  DenseSet<std::pair<LabelId, LabelId>> namedAlone;
  std::vector<LabelId> names;
  bool renames = renamesDescendants(threads, alone);
  for (const SystemLeaf &leaf : alone.leaves) {
    if (leaf.parent && renames)
      names.push_back(model.labels->intern(leaf.definition));
    if (leaf.component)
      for (LabelId label : actionsAndChannelsOf(*leaf.component, model))
        for (LabelId name : labelsInSystem(label, leaf, *model.labels))
          namedAlone.insert({label, name});
  }
  for (auto [number, leaf] : enumerate(threads.system->leaves))
    if (is_contained(threads.leaves, number) || descendsFrom(leaf, threads.leaves, *threads.system))
      for (LabelId label : actionsAndChannelsOf(*leaf.component, model))
        for (LabelId name : labelsInSystem(label, leaf, *model.labels)) {
          if (namedAlone.contains({label, name}))
            continue;
          names.push_back(name);
          if (!is_contained(leaf.component->alphabet, label))
            names.push_back(label);
          else if (!is_contained(threads.leaves, number))
            names.push_back(model.labels->intern(leaf.definition));
        }
  return names;
}

/// By itself, a definition has its actions without the prefixes and relabellings of a system, so a property that uses
/// those would miss them.
bool ThreadInterfaceTask::watchesThreads() const {
  const ObserverModel *observer = model.findObserver(question.observer);
  LtsRef process = question.property ? lowering.lts(*question.property) : nullptr;
  std::vector<LabelId> watched = process ? process->alphabet().labels() : std::vector<LabelId>();
  if (observer)
    watched = bindObserver(*observer, *alone, model, lowering.theDiagnostics())->alphabet;
  StringSet<> read = namesReadBy(question.observer, model);
  auto isReadChild = [&](const SystemLeaf &leaf) { return leaf.parent && read.contains(leaf.definition); };
  if (renamesDescendants(threads, *alone) && any_of(alone->leaves, isReadChild))
    return true;
  // A property that watches an action of the system does not mean the bare names of a thread's actions.
  auto isWatched = [&](LabelId label) { return is_contained(watched, label); };
  auto isWatchedPart = [&](const SystemLeaf &leaf) {
    LtsRef part = !leaf.component && leaf.arguments.empty() && model.findProcess(leaf.definition)
                      ? lowering.lts(*model.findDefinition(leaf.definition))
                      : nullptr;
    if (!leaf.component && !part)
      return true; // Its actions are not known here.
    return any_of(part ? part->alphabet().labels() : leaf.component->alphabet,
                  [&](LabelId label) { return any_of(labelsInSystem(label, leaf, *model.labels), isWatched); });
  };
  auto losesName = [&](LabelId label) {
    return isWatched(label) && any_of(threads.leaves, [&](uint32_t leaf) {
             return !is_contained(labelsInSystem(label, whole.leaves[leaf], *model.labels), label);
           });
  };
  if (any_of(threads.first().component->alphabet, losesName) && any_of(whole.leaves, isWatchedPart))
    return true;
  return any_of(namesOfSystem(threads, *alone, model), [&](LabelId name) {
    return any_of(watched, [&](LabelId label) {
      LabelPath one = model.labels->path(label), other = model.labels->path(name);
      return startsWith(one, other) || startsWith(other, one);
    });
  });
}

/// The runs of the definition do not include those of such threads.
bool ThreadInterfaceTask::hasOtherConstants() const {
  Value open = Value::ofLabel(model.labels->intern(OpenArgument), *model.labels);
  return any_of(threads.leaves, [&](uint32_t leaf) {
    for (auto [general, passed] :
         zip(alone->leaves.front().component->arguments, whole.leaves[leaf].component->arguments))
      if (general != open && general != passed)
        return true;
    return false;
  });
}

bool ThreadInterfaceTask::hasOtherArguments() const {
  return any_of(threads.leaves, [&](uint32_t leaf) {
    const ComponentModel &thread = *whole.leaves[leaf].component;
    return thread.arguments != alone->leaves.front().component->arguments ||
           any_of(thread.links->arguments, [](const ir::VariableRef &link) { return link != nullptr; });
  });
}

/// Any environment could write each value of a list or a set, of which the real threads make few.
bool ThreadInterfaceTask::sharesWholeValues() const {
  OutsideUses uses = outsideUsesOf(*alone, model);
  return any_of(threads.first().component->shared, [&](const VariableModel &column) {
    return uses.contains(column.written.root) && !column.written.type.innermost().isScalar();
  });
}

ThreadInterfaceTask::Results ThreadInterfaceTask::byDefinition(Lowering &within) {
  LtsRef interface = given ? given(interfaceNameOf(definition)) : nullptr;
  if (given && !interface)
    return {};
  InterfaceOptions how = options;
  if (outsideUsesOf(*alone, model).empty() && !whyUnbounded(*alone, within).empty())
    how.method = InterfaceOptions::Method::MayMust;
  std::optional<InterfaceEvidence> found =
      interface ? checkInterface(within, question, *interface, how) : findInterface(within, question, how);
  return found ? Results{{definition, std::move(*found)}} : Results();
}

/// Whether the threads have shown a fault that this report on their definition denies.
bool ThreadInterfaceTask::isRefutedInSystem(const InterfaceReport &general) const {
  auto refutes = [&](const OpenThread &thread) {
    bool allowsAll = general.outcome == InterfaceReport::Outcome::All && !thread.omitsAccesses;
    // The definition takes a compound step as a row of accesses, from which an alphabet may drop some.
    bool losesAccesses = !options.alphabet.empty() && !thread.compounds.empty();
    return thread.failsInSystem && (allowsAll || losesAccesses);
  };
  return general.safe && any_of(opened, refutes);
}

/// An answer for the definition says that it is not one for the threads.
ThreadInterfaceTask::Results ThreadInterfaceTask::labelled(Results general, const Twine &cause) const {
  for (auto &[name, found] : general) {
    found.notes.push_back((definition + " is taken by itself, and not as " + whole.name + " starts it" + cause).str());
    if (found.verdict == Verdict::Holds && any_of(opened, std::mem_fn(&OpenThread::failsInSystem)))
      found.notes.push_back("it fails in " + whole.name + optionAdvice("; --system asks about its threads there"));
  }
  return general;
}

/// The definition may have an interface where its threads have none, because its environment can refuse its actions and
/// its predicates need no range. This reports no errors, and gives up on predicates that take long.
ThreadInterfaceTask::Results ThreadInterfaceTask::unlessDefinitionHolds(Results inSystem) {
  constexpr double SecondsForPredicates = 5;
  bool isViolated = hasVerdict(inSystem, Verdict::Violated), isInfinite = !whyInfinite(*alone).empty();
  bool mayHold = given ? !isGivenRefuted : isViolated ? !threads.first().component->alphabet.empty() : isInfinite;
  if (!mayHold)
    return inSystem;
  Budget limits;
  limits.inherit(budget);
  if (isConfined || (given && isInfinite))
    limits.limitTo(SecondsForPredicates);
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  Lowering quiet(model, unheard, limits, lowering.language());
  Results general = byDefinition(quiet);
  if (!hasVerdict(general, Verdict::Holds) || isRefutedInSystem(*general.front().evidence.report))
    return inSystem;
  return labelled(std::move(general), "");
}

/// Whether a letter goes on behind an access, as only those of a given interface for a thread do.
static bool hasCompoundLetter(const InterfaceReport &report, const OutsideUses &uses) {
  StringSet<> letters(report.alphabet);
  for (StringRef letter : report.alphabet) {
    if (!uses.contains(letter.split('.').first.str()))
      continue;
    while (letter.contains('.')) {
      letter = letter.rsplit('.').first;
      if (letters.contains(letter))
        return true;
    }
  }
  return false;
}

/// What is left if the threads cannot be taken from their system.
ThreadInterfaceTask::Results ThreadInterfaceTask::despite(const LoweringFailure &failure) {
  Results unknown{{threads.leaves.size() == 1 ? threads.first().name : definition, {}}};
  unknown.front().evidence.reason = failure.reason;
  unknown.front().evidence.technique = given ? GivenMethod : ConstructMethod;
  if (!failure.hasTooManyStates() || !canStandAlone())
    return unknown;
  Results results = byDefinition(lowering);
  // The run to ERROR may need an argument that is never passed.
  if (!given && hasOtherArguments() && hasVerdict(results, Verdict::Violated))
    return unknown;
  for (const auto &[name, found] : results)
    if (found.report &&
        (isRefutedInSystem(*found.report) || (given && hasCompoundLetter(*found.report, outsideUsesOf(*alone, model)))))
      return unknown;
  return labelled(std::move(results), ", because " + failure.reason);
}

//===----------------------------------------------------------------------===//
// The threads in their system
//===----------------------------------------------------------------------===//

/// An action of the monitor that no component has.
static std::optional<LabelId> findUnknownAction(const ProgramSystem &system) {
  DenseSet<LabelId> known;
  for (const Program &program : system.components)
    for (LabelId rule : concat<const LabelId>(program.events, program.channels))
      known.insert(system.visible(rule));
  for (LabelId label : system.monitor->program.events)
    if (!known.contains(label))
      return label;
  return std::nullopt;
}

Lowered<SystemSurvey> ThreadInterfaceTask::survey() {
  constexpr FeatureSet Handled = FeaturesOfSteps | FeatureSet{Feature::Initially};
  StringRef property = question.propertyName(model);
  if (std::string why = whyDeclined(featuresOf(whole.name, property, model), Handled); !why.empty())
    return notInSystem(why);
  auto isComposedCopy = [&](const SystemLeaf &leaf) { return !leaf.parent && leaf.definition == definition; };
  if (any_of(whole.leaves, isComposedCopy))
    return notInSystem(whole.name + " also has a " + definition + " that is not spawned");
  if (looksIntoBuffers(whole))
    return notInSystem(whole.name + " looks into a buffer");
  if (!hasPropertyNames(whole) && alone && hasPropertyNames(*alone))
    return notInSystem(property + " does not use the names that the threads have in " + whole.name);
  Lowered<ProgramSystem> system = lowerSystem(whole, lowering);
  if (!system)
    return system.failure();
  system->reading = options.reading;
  if (!property.empty()) {
    if (LoweredInPlace watched = addMonitor(*system, whole, property, nullptr, lowering); !watched)
      return watched.failure();
    if (!checkMonitorConstraints(*system, lowering.theDiagnostics(), budget))
      return std::nullopt;
    if (std::optional<LabelId> action = findUnknownAction(*system))
      return notInSystem(whole.name + " lacks the action '" + model.labels->text(*action) + "' of " + property);
  }
  return surveySystem(std::move(*system), whole.name, budget);
}

static bool haveSameStates(const OpenThread &one, const OpenThread &other) {
  const Lts &a = *one.lts, &b = *other.lts;
  return one.notes == other.notes && a.alphabet() == b.alphabet() && a.stateCount() == b.stateCount() &&
         all_of(seq(a.stateCount()), [&](StateId s) { return a.successors(s) == b.successors(s); });
}

Lowered<std::vector<OpenThread>> ThreadInterfaceTask::openThreads() {
  Lowered<SystemSurvey> surveyed = survey();
  if (!surveyed)
    return surveyed.failure();
  std::vector<OpenThread> all;
  for (uint32_t leaf : threads.leaves) {
    if (!isEverStarted(*surveyed, leaf))
      continue;
    Lowered<OpenThread> thread = openThread(*surveyed, whole, leaf, options.alphabet, budget);
    if (!thread)
      return thread.failure();
    all.push_back(std::move(*thread));
  }
  if (all.empty())
    return notInSystem("no run of " + whole.name + " starts " + threads.first().name + " before it ends or fails");
  opened = all;
  for (const std::string &prefix : options.alphabet) {
    auto hasPrefix = [&](LabelId label) { return startsWith(model.labels->path(label), readPath(prefix)); };
    auto hasLetter = [&](const OpenThread &thread) {
      return any_of(thread.visible, hasPrefix) ||
             any_of(thread.compounds, [&](const auto &letter) { return any_of(letter.second, hasPrefix); });
    };
    if (none_of(all, hasLetter))
      return notInSystem("no step of the other threads that concerns " + definition + " begins with '" + prefix + "'");
  }
  for (uint32_t leaf : threads.leaves)
    if (!isEverStarted(*surveyed, leaf))
      for (OpenThread &thread : all)
        thread.notes.push_back("no run starts " + whole.leaves[leaf].name + " before it ends or fails");
  if (all.size() > 1 && all_of(all, std::bind_front(haveSameStates, std::cref(all.front())))) {
    all.front().name = definition;
    all.front().failsInSystem = any_of(all, std::mem_fn(&OpenThread::failsInSystem));
    all.front().omitsAccesses = any_of(all, std::mem_fn(&OpenThread::omitsAccesses));
    all.resize(1);
  }
  return all;
}

/// Nothing is known about an action that no other thread does, so an interface that names one cannot be judged here.
std::string ThreadInterfaceTask::whyForeign(const OpenThread &thread, const Lts &interface) const {
  for (Action action : interface.alphabet().actions()) {
    LabelId label = model.labels->intern(interface.alphabet().parts(action));
    if (!all_of(lowering.channelsOf(definition).overValues(label, thread.lts->alphabet()),
                [&](LabelId message) { return is_contained(thread.visible, message); }))
      return "'" + model.labels->text(label).str() + "' is no step of the other threads that concerns " + thread.name;
  }
  return "";
}

/// All letters stay if the given interface names a needless one.
void ThreadInterfaceTask::dropNeedlessLetters(OpenThread &thread, const Lts *interface) const {
  Budget limits;
  limits.inherit(budget);
  limits.limitWork(1000 * WorkPerMillisecond / threads.leaves.size());
  OpenThread smaller = thread;
  smaller.visible = neededLetters(*thread.lts, thread.visible, limits);
  model.labels->sortUnique(thread.visible);
  for (LabelId letter : thread.visible)
    if (!is_contained(smaller.visible, letter))
      smaller.internal.push_back(model.labels->text(letter).str());
  if (!interface || whyForeign(smaller, *interface).empty())
    thread = std::move(smaller);
}

static void withdraw(InterfaceEvidence &found, std::string reason) {
  found.verdict = Verdict::Unknown;
  found.reason = std::move(reason);
  found.report.reset();
  found.counterexample.reset();
  found.certified.reset();
}

/// An interface can have exponentially many states, so the limit on states also limits the work for it.
std::optional<InterfaceEvidence> ThreadInterfaceTask::judge(const OpenThread &thread, const Lts *interface) {
  constexpr Work WorkPerState = 4000;
  Budget limits;
  limits.inherit(budget);
  if (!interface && !options.certify)
    limits.limitWork(SaturatingMultiply(stateLimitOfThreads(budget), WorkPerState / threads.leaves.size() + 1));
  Lowering limited = lowering.sibling(limits);
  std::optional<InterfaceEvidence> found = judgeOpenThread(thread, limited, question, options, interface);
  if (!found)
    return found;
  if (found->verdict == Verdict::Unknown && limits.exceeded() == Budget::Limit::States)
    found->reason = "the interface has to follow too many combinations of values" +
                    optionAdvice("; --alphabet can leave steps out, and --max-states raises the limit");
  if (!found->report || found->report->outcome == InterfaceReport::Outcome::None)
    return found;
  if (found->report->outcome == InterfaceReport::Outcome::All && thread.failsInSystem && !thread.omitsAccesses) {
    withdraw(*found, thread.name + " fails in " + whole.name + " in a way that no interface describes");
    return found;
  }
  if (found->report->outcome == InterfaceReport::Outcome::All && found->verdict == Verdict::Holds)
    found->reason = "whatever the order of the other threads' steps";
  found->notes.push_back("it covers only the steps and values that occur in " + whole.name +
                         (options.alphabet.empty() ? "" : ", and only the accesses that the alphabet lists"));
  if (thread.failsInSystem && found->report->safe)
    found->notes.push_back(whole.name + " does not keep to it");
  return found;
}

/// To leave the range of a confined integer is no fault, so only a run to a real ERROR refutes safety, and a safe
/// interface may forbid too much.
void ThreadInterfaceTask::discountEscapes(InterfaceEvidence &found, OpenThread thread, const Lts *interface) {
  if (!thread.withoutEscapes || !found.report || (!interface && thread.ownFailure))
    return;
  if (found.report->safe) {
    if (found.verdict == Verdict::Holds) {
      found.report->permissive = InterfaceReport::Permissive::Unknown;
      found.reason +=
          (interface ? " within the ranges of " : "; it is permissive only within the ranges of ") + whole.name;
    }
    return;
  }
  thread.lts = thread.withoutEscapes;
  std::optional<InterfaceEvidence> real = interface ? judge(thread, interface) : std::nullopt;
  if (!real || !real->report || !real->report->allowed)
    return withdraw(found,
                    "an integer can leave the range that it has in " + whole.name + ", and is not followed further");
  found.report->allowed = std::move(real->report->allowed);
  found.counterexample = std::move(real->counterexample);
}

Lowered<ThreadInterfaceTask::Results> ThreadInterfaceTask::bySystem() {
  Lowered<std::vector<OpenThread>> all = openThreads();
  if (!all)
    return all.failure();
  Results results;
  for (OpenThread &thread : *all) {
    std::string name = interfaceNameOf(thread.name);
    LtsRef interface = given ? given(name) : nullptr;
    if (given && !interface)
      return std::nullopt;
    auto hasCompound = [&](auto isMeant) {
      return any_of(thread.compounds, [&](const auto &letter) { return isMeant(model.labels->text(letter.first)); });
    };
    if (interface) {
      isGivenForSystem |= (thread.name != definition && interface->name() == name) ||
                          hasCompound([&](StringRef letter) { return interface->alphabet().find(letter).has_value(); });
      if (std::string why = whyForeign(thread, *interface); !why.empty())
        return notInSystem(why);
    }
    if (options.alphabet.empty())
      dropNeedlessLetters(thread, interface.get());
    std::optional<InterfaceEvidence> found = judge(thread, interface.get());
    if (!found)
      return std::nullopt;
    discountEscapes(*found, thread, interface.get());
    isConfined |= thread.withoutEscapes != nullptr;
    if (found->report && found->report->allowed)
      isGivenRefuted |= !options.alphabet.empty() ||
                        !hasCompound([&](StringRef letter) { return is_contained(*found->report->allowed, letter); });
    results.push_back({thread.name, std::move(*found)});
  }
  return results;
}

ThreadInterfaceTask::Results ThreadInterfaceTask::run() {
  bool standsAlone = canStandAlone();
  if (standsAlone && whyInfinite(*alone).empty() && !hasOtherArguments() && !sharesWholeValues())
    return question.propertyName(model).empty() ? byDefinition(lowering) : labelled(byDefinition(lowering), "");
  if (standsAlone && options.method == InterfaceOptions::Method::MayMust)
    if (Results general = byDefinition(lowering); !hasOtherArguments() || !hasVerdict(general, Verdict::Violated))
      return labelled(std::move(general), "");

  Lowered<Results> results = bySystem();
  if (!results)
    return results.failure().isLimit() ? despite(results.failure()) : Results();
  if (canStandAlone() && (hasVerdict(*results, Verdict::Violated) || hasVerdict(*results, Verdict::Unknown)))
    return unlessDefinitionHolds(std::move(*results));
  return std::move(*results);
}

std::vector<ThreadInterface> interfacesOfThreads(const SpawnedThreads &threads, Lowering &lowering,
                                                 const InterfaceQuestion &question, const InterfaceOptions &options,
                                                 const GivenInterfaces &given) {
  return ThreadInterfaceTask(threads, lowering, question, options, given).run();
}

InterfaceEvidence asOneAnswer(ArrayRef<ThreadInterface> all) {
  auto badness = [](const ThreadInterface &one) {
    const InterfaceEvidence &found = one.evidence;
    return std::tuple(found.certified == false, found.verdict == Verdict::Violated, found.verdict == Verdict::Unknown,
                      found.report && found.report->outcome == InterfaceReport::Outcome::Some);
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
