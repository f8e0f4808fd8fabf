//===- ThreadInterfaces.cpp - A thread in its system, or by itself --------===//

#include "tenon/Engines/Interface/ThreadInterfaces.h"

#include "InterfaceNames.h"
#include "ListedInterfaces.h"
#include "NeededLetters.h"
#include "OutsideAccesses.h"

#include "tenon/Check/Goals/OpenConditions.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Engines/Provers/MonitorConstraints.h"
#include "tenon/Front/Sema/BufferViews.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/UnboundedData.h"
#include "tenon/Support/Advice.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

std::optional<SpawnedThreads> findSpawnedThreads(const Model &model, StringRef name, StringRef system) {
  if (all_of(model.components, [](const ComponentModel &component) { return component.threads.empty(); }))
    return std::nullopt;
  std::vector<const SystemModel *> systems, others = compositionsOf(model);
  for (const Goal &goal : model.goals)
    systems.push_back(model.findSystem(goal.system.text));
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
  bool hasOtherArguments() const;
  bool sharesWholeValues() const;
  bool mayHoldByItself(const Results &inSystem) const;
  Results byDefinition();
  Results despite(const LoweringFailure &failure);

  Lowered<SystemSurvey> survey();
  Lowered<std::vector<OpenThread>> openThreads();
  std::string whyForeign(const OpenThread &thread, const Lts &interface) const;
  void dropNeedlessLetters(OpenThread &thread, const Lts *interface) const;
  std::optional<InterfaceEvidence> judge(const OpenThread &thread, const Lts *interface);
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
  bool isGivenByThread = false; ///< There may be several given interfaces, and none for the definition.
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

/// Whether the question has a meaning for the definition by itself.
bool ThreadInterfaceTask::canStandAlone() const {
  if (threads.isChosen || !alone || !alone->leaves.front().component->needsArguments.empty() ||
      !hasPropertyNames(*alone))
    return false;
  // By itself, a definition has its actions without the name of a thread.
  const ObserverModel *observer = model.findObserver(question.observer);
  LtsRef process = question.property ? lowering.lts(*question.property) : nullptr;
  std::vector<LabelId> watched = process ? process->alphabet().labels() : std::vector<LabelId>();
  if (observer)
    watched = bindObserver(*observer, *alone, model, lowering.theDiagnostics())->alphabet;
  for (const SystemLeaf &leaf : whole.leaves)
    if (leaf.parent && leaf.definition == definition &&
        any_of(watched, [&](LabelId label) { return startsWith(model.labels->path(label), leaf.prefix); }))
      return false;
  std::vector<const VariableModel *> shared;
  for (const ComponentModel &component : model.components)
    append_range(shared, make_pointer_range(component.shared));
  return whyConditionsAreOpen(*alone, question.observer, shared, model).empty();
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

bool ThreadInterfaceTask::mayHoldByItself(const Results &inSystem) const {
  bool isFinite = whyInfinite(*alone).empty(), isViolated = hasVerdict(inSystem, Verdict::Violated);
  // An interface that is right for the definition is not wrong because one system would allow more.
  auto isSafe = [](const ThreadInterface &one) { return one.evidence.report && one.evidence.report->safe; };
  if (given)
    return isViolated && isFinite && !isGivenByThread && all_of(inSystem, isSafe);
  // The environment of a definition can refuse its actions, and predicates need not follow each value.
  return isViolated ? !threads.first().component->alphabet.empty()
                    : !isFinite && hasVerdict(inSystem, Verdict::Unknown);
}

ThreadInterfaceTask::Results ThreadInterfaceTask::byDefinition() {
  LtsRef interface = given ? given(interfaceNameOf(definition)) : nullptr;
  if (given && !interface)
    return {};
  InterfaceOptions how = options;
  if (outsideUsesOf(*alone, model).empty() && !whyUnbounded(*alone, lowering).empty())
    how.method = InterfaceOptions::Method::MayMust;
  std::optional<InterfaceEvidence> found =
      interface ? checkInterface(lowering, question, *interface, how) : findInterface(lowering, question, how);
  return found ? Results{{definition, std::move(*found)}} : Results();
}

/// What is left if the threads cannot be taken from their system.
ThreadInterfaceTask::Results ThreadInterfaceTask::despite(const LoweringFailure &failure) {
  Results unknown{{threads.leaves.size() == 1 ? threads.first().name : definition, {}}};
  unknown.front().evidence.reason = failure.reason;
  unknown.front().evidence.technique = given ? GivenMethod : ConstructMethod;
  if (!failure.hasTooManyStates() || !canStandAlone() || isGivenByThread)
    return unknown;
  Results results = byDefinition();
  // The run to ERROR may need an argument that is never passed.
  if (!given && hasOtherArguments() && hasVerdict(results, Verdict::Violated))
    return unknown;
  for (ThreadInterface &result : results)
    result.evidence.notes.push_back(definition + " is taken by itself, and not as " + whole.name +
                                    " starts it, because " + failure.reason);
  return results;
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
  for (const std::string &prefix : options.alphabet) {
    auto hasPrefix = [&](LabelId label) { return startsWith(model.labels->path(label), readPath(prefix)); };
    if (none_of(all, [&](const OpenThread &thread) { return any_of(thread.visible, hasPrefix); }))
      return notInSystem("no step of the other threads that concerns " + definition + " begins with '" + prefix + "'");
  }
  if (all.size() > 1 && all_of(all, std::bind_front(haveSameStates, std::cref(all.front())))) {
    all.front().name = definition;
    all.front().failsInSystem = any_of(all, std::mem_fn(&OpenThread::failsInSystem));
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
  if (found->report->outcome == InterfaceReport::Outcome::All && found->verdict == Verdict::Holds)
    found->reason = "whatever the order of the other threads' steps";
  found->notes.push_back("it covers only the steps and values that occur in " + whole.name +
                         (options.alphabet.empty() ? "" : ", and only the accesses that the alphabet lists"));
  if (thread.failsInSystem && found->report->safe)
    found->notes.push_back(whole.name + " does not keep to it");
  return found;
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
    isGivenByThread |= interface && thread.name != definition && interface->name() == name;
    if (std::string why = interface ? whyForeign(thread, *interface) : ""; !why.empty())
      return notInSystem(why);
    if (options.alphabet.empty())
      dropNeedlessLetters(thread, interface.get());
    std::optional<InterfaceEvidence> found = judge(thread, interface.get());
    if (!found)
      return std::nullopt;
    results.push_back({thread.name, std::move(*found)});
  }
  return results;
}

ThreadInterfaceTask::Results ThreadInterfaceTask::run() {
  bool standsAlone = canStandAlone();
  if (standsAlone && whyInfinite(*alone).empty() && !hasOtherArguments() && !sharesWholeValues())
    return byDefinition();
  if (standsAlone && options.method == InterfaceOptions::Method::MayMust)
    if (Results general = byDefinition(); !hasOtherArguments() || !hasVerdict(general, Verdict::Violated))
      return general;

  Lowered<Results> results = bySystem();
  if (!results)
    return results.failure().isLimit() ? despite(results.failure()) : Results();
  if (standsAlone && mayHoldByItself(*results))
    if (Results general = byDefinition(); hasVerdict(general, Verdict::Holds))
      return general;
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
