//===- InterfaceGoals.cpp - Questions about interfaces --------------------===//

#include "tenon/Engines/Interface/InterfaceGoals.h"

#include "InterfaceAlphabet.h"
#include "InterfaceNames.h"
#include "ListedInterfaces.h"
#include "MessageSource.h"
#include "Occurrences.h"
#include "OpenPart.h"
#include "OutsideAccesses.h"
#include "SurroundingSystems.h"
#include "UncoveredNames.h"
#include "WatchedNames.h"
#include "WholeSteps.h"

#include "tenon/Check/Goals/DefinitionUses.h"
#include "tenon/Check/Goals/OpenConditions.h"
#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Lts/Transform.h"
#include "tenon/Engines/Interface/CertifyInterface.h"
#include "tenon/Engines/Interface/ThreadInterfaces.h"
#include "tenon/Front/Sema/BufferMirrors.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/LabelSets.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace tenon {

namespace {

/// Answers one interface question, from lowering the model to building the result.
class InterfaceTask {
public:
  /// If `thread` is set, it is analyzed instead of the question's component and property.
  InterfaceTask(Lowering &lowering, const InterfaceQuestion &question, const InterfaceOptions &options,
                const OpenThread *thread = nullptr)
      : lowering(lowering), model(lowering.theModel()), budget(lowering.theBudget()), question(question),
        options(options), thread(thread) {}

  /// Checks the given interface, or finds one if that is null.
  std::optional<InterfaceResult> findOrCheckInterface(const Lts *given);

private:
  std::optional<InterfaceEvidence> findWeakestInterface();
  std::optional<InterfaceEvidence> checkGivenInterface(Lts given);
  /// Lowers the system and chooses the alphabet. If `given` is not null, translates it to the system's labels.
  Lowered<void> prepareSystemAndAlphabet(Lts *given);
  void prepareFromOpenThread(Lts *given);
  bool isUnusedMessageOrChannel(LabelId label) const;
  Lts withSystemLabels(const Lts &given) const;
  Lowered<LtsRef> lowerComponent();
  Lowered<void> composeWithProperty();
  void warnIfPropertySharesNoAction() const;
  void chooseAlphabet(std::vector<LabelId> visible, const Lts *given);
  /// Returns an unknown verdict if the failure is a limit, or nullopt if it has been reported as a diagnostic.
  std::optional<InterfaceEvidence> unknownEvidence(const LoweringFailure &failure);
  std::optional<InterfaceEvidence> unknownEvidence(Budget::Limit limit) {
    return unknownEvidence(LoweringFailure::fromLimit(limit, budget));
  }

  void reportFoundInterface(const FoundInterface &found);
  void writeInterfaceSource(const Lts &interface);
  std::vector<std::string> labelTextsOf(ArrayRef<Action> word) const;
  void setCounterexample(ArrayRef<Action> run);
  bool isSafeWord(ArrayRef<Action> word) const;
  void certify(const Lts &interface, bool permissive);
  void certifyFound(const FoundInterface &found);
  void certifyGiven(const Lts &interface, const WordSearch &allowed, const WordSearch &forbidden);

  Lowering &lowering;
  const Model &model;
  const Budget &budget;
  const InterfaceQuestion &question;
  const InterfaceOptions &options;
  const OpenThread *thread;
  const std::string componentName = thread ? thread->name : question.componentName(model).str(),
                    propertyName = question.propertyName(model).str();
  const ChannelNames &channels = lowering.channelsOf(question.componentName(model));
  InterfaceEvidence result;
  LtsRef component, property;
  LtsRef system;                           ///< The component composed with the property.
  std::vector<LabelId> environmentActions; ///< The actions that only the environment performs.
  Alphabet alphabet;
  LtsRef resultingInterface; ///< The interface that was found or given.
};

} // namespace

static std::string plural(uint64_t count, StringRef noun) {
  return (Twine(count) + " " + noun + (count == 1 ? "" : "s")).str();
}

std::optional<InterfaceEvidence> InterfaceTask::unknownEvidence(const LoweringFailure &failure) {
  if (!failure.isLimit())
    return std::nullopt;
  result.verdict = Verdict::Unknown;
  result.reason = failure.reason;
  result.report.reset();
  if (!environmentActions.empty())
    result.notes = {"the interface grows with all that an environment can do" +
                    optionAdvice("; --alphabet can leave accesses to shared variables out")};
  return std::move(result);
}

//===----------------------------------------------------------------------===//
// The system and its alphabet
//===----------------------------------------------------------------------===//

static std::vector<LabelId> openOperationsOf(Lowering &lowering, const InterfaceQuestion &question) {
  const SystemModel *data = lowering.theModel().findSystem(lowering.theModel().definitionName(question.component));
  Lowered<ProgramSystem> system =
      data && data->hasProvidersOrBuffers ? lowerSystem(*data, lowering, {.isOpen = true}) : notLowered();
  return system ? openOperations(*system) : std::vector<LabelId>();
}

/// Returns true if the component is a composition that calls operations of its environment, or is called by it. The
/// composition's ordinary LTS omits such calls.
static bool isOpenComposite(Lowering &lowering, const InterfaceQuestion &question) {
  const SystemModel *data = lowering.theModel().findSystem(lowering.theModel().definitionName(question.component));
  return data && !data->isDefinitionInIsolation && !openOperationsOf(lowering, question).empty();
}

/// Lowers the component to an LTS. A property with conditions on variables (an observer) is built into the result. A
/// property that is a process is composed with it later.
Lowered<LtsRef> InterfaceTask::lowerComponent() {
  const SystemModel *data = model.findSystem(componentName);
  bool isShared = data && !outsideUsesOf(*data, model).empty();
  if (!isShared && question.observer.empty() && !isOpenComposite(lowering, question))
    return lowering.lts(question.component);
  // Inferred ranges are unsound here: an environment can give an integer values that it never has in isolation.
  if (std::string why = !data                                                       ? ""
                        : isShared || !openOperationsOf(lowering, question).empty() ? whyInfinite(*data)
                                                                                    : whyUnbounded(*data, lowering);
      !why.empty())
    return std::unexpected(LoweringFailure{Budget::Limit::States, why});
  Lowered<OpenPart> part = lowerOpenPart(lowering, question, options, /*isWatched=*/!question.observer.empty());
  if (!part)
    return std::unexpected(part.error());
  environmentActions = std::move(part->environmentActions);
  result.notes = std::move(part->notes);
  Expected<Lts> states = lowerToLts(part->system, budget);
  if (!states)
    return std::unexpected(LoweringFailure{budget.causeOfFailure(), toString(states.takeError())});
  return std::make_shared<const Lts>(states->renamed(componentName));
}

Lowered<void> InterfaceTask::composeWithProperty() {
  Lowered<LtsRef> alone = lowerComponent();
  if (!alone)
    return std::unexpected(alone.error());
  system = component = *alone;
  if (!question.property)
    return {};
  Lowered<LtsRef> watcher = lowering.property(*question.property, channels, component->alphabet());
  if (!watcher)
    return std::unexpected(watcher.error());
  property = *watcher;
  warnIfPropertySharesNoAction();
  Network network{
      component->name(), model.labels, {{property->name(), property}, {component->name(), component}}, {}, {}};
  Expected<Lts> composed = tenon::compose(network, budget);
  if (!composed)
    return std::unexpected(LoweringFailure::fromError(composed.takeError(), budget));
  system = std::make_shared<const Lts>(std::move(*composed));
  return {};
}

/// Warns if the property shares no action with the component. The interface then only restates the property.
void InterfaceTask::warnIfPropertySharesNoAction() const {
  auto isShared = [&](LabelId label) { return component->alphabet().contains(label); };
  if (none_of(property->alphabet().labels(), isShared))
    lowering.theDiagnostics().warning(Warning::AbsentAction, SMRange(),
                                      "property '" + propertyName + "' has no action of '" + componentName + "'");
}

void InterfaceTask::chooseAlphabet(std::vector<LabelId> visible, const Lts *given) {
  for (Action action = 1; given && options.alphabet.empty() && action <= given->alphabet().size(); ++action)
    visible.push_back(model.labels->intern(given->alphabet().parts(action)));
  alphabet = Alphabet(model.labels, std::move(visible));
  InterfaceReport &report = result.report.emplace();
  for (Action letter = 1; letter <= alphabet.size(); ++letter)
    report.alphabet.push_back(alphabet.text(letter).str());
  for (Action action = 1; action <= system->alphabet().size(); ++action)
    if (!alphabet.contains(system->alphabet().label(action)))
      report.internalActions.push_back(system->alphabet().text(action).str());
}

/// Returns true if the label is a message or call that never occurs in the system, or a channel or operation that is
/// never used.
bool InterfaceTask::isUnusedMessageOrChannel(LabelId label) const {
  if (channels.find(label))
    return !system->alphabet().contains(label);
  std::optional<ChannelNames::SplitLabel> suffix = channels.splitAtChannel(label);
  return suffix && suffix->isDeliveredMessage() && !system->alphabet().contains(label) &&
         channels.expandChannels(suffix->channelName, system->alphabet()).front() != suffix->channelName;
}

/// Translates a user's interface to the system's labels. As in a property, the bare name of a channel or operation
/// stands for all its messages that are not mentioned individually.
Lts InterfaceTask::withSystemLabels(const Lts &given) const {
  LtsBuilder builder(model.labels);
  builder.reserveStates(given.stateCount());
  std::vector<std::vector<LabelId>> images(given.alphabet().size() + size_t(1));
  images[TauAction].push_back(LabelTable::Tau);
  for (Action action = 1; action <= given.alphabet().size(); ++action) {
    LabelId label = model.labels->intern(given.alphabet().parts(action));
    for (LabelId image : channels.expandChannels(label, system->alphabet()))
      if (image == label ? !isUnusedMessageOrChannel(label) : !given.alphabet().find(model.labels->text(image))) {
        images[action].push_back(image);
        builder.addLabel(image);
      }
  }
  for (StateId s = 0; s < given.stateCount(); ++s)
    for (const Transition &t : given.successors(s))
      for (LabelId image : images[t.action])
        builder.add(s, image, t.target);
  return builder.build(given.name());
}

void InterfaceTask::prepareFromOpenThread(Lts *given) {
  system = thread->lts;
  result.notes = thread->notes;
  if (given)
    *given = withSystemLabels(*given);
  chooseAlphabet(thread->visibleLabels, nullptr);
  result.report->internalActions = thread->internalActions;
}

Lowered<void> InterfaceTask::prepareSystemAndAlphabet(Lts *given) {
  if (thread) {
    prepareFromOpenThread(given);
    return {};
  }
  if (Lowered<void> composed = composeWithProperty(); !composed)
    return composed;
  Lowered<std::vector<LabelId>> visible =
      visibleLabels(lowering, question, *component, property.get(), environmentActions, options.alphabet);
  if (!visible)
    return std::unexpected(visible.error());
  if (options.alphabet.empty()) // Open operations need the environment, so they are always visible.
    for (LabelId label : channels.expandChannels(openOperationsOf(lowering, question), component->alphabet()))
      if (component->alphabet().contains(label))
        visible->push_back(label);
  if (LabelId skip = model.labels->intern(StutteringLabel); is_contained(environmentActions, skip))
    visible->push_back(skip);
  if (given && !channels.empty())
    *given = withSystemLabels(*given);
  chooseAlphabet(std::move(*visible), given);
  return {};
}

//===----------------------------------------------------------------------===//
// Finding an interface
//===----------------------------------------------------------------------===//

std::string interfaceNameOf(StringRef component) {
  bool isUpper = none_of(component, [](char c) { return isLower(c); });
  std::string name = unqualifiedName(component).str();
  std::erase_if(name, [](char c) { return !isAlnum(c) && c != '_'; });
  if (name.empty() || !isAlpha(name.front()))
    name.insert(0, isUpper ? "THREAD" : "Thread");
  name.front() = toUpper(name.front());
  return name + (isUpper && component.size() > 1 ? "_INTERFACE" : "Interface");
}

std::string freshInterfaceName(const Model &model, StringRef component) {
  std::string base = interfaceNameOf(component), name = base;
  for (unsigned i = 2; model.findDefinition(name); ++i)
    name = base + std::to_string(i);
  return name;
}

void InterfaceTask::writeInterfaceSource(const Lts &interface) {
  AutomatonReport automaton;
  automaton.name = freshInterfaceName(model, componentName);
  automaton.stateCount = interface.stateCount();
  automaton.transitionCount = interface.transitionCount();
  automaton.alphabet = result.report->alphabet;
  raw_string_ostream os(automaton.source);
  FspOptions fsp;
  fsp.property = fsp.readableNames = true;
  if (Error problem = writeFsp(interface, automaton.name, os, fsp))
    result.notes.push_back("the interface has no source: " + toString(std::move(problem)));
  result.report->automaton = std::move(automaton);
}

std::vector<std::string> InterfaceTask::labelTextsOf(ArrayRef<Action> word) const {
  std::vector<std::string> labels;
  for (Action letter : word)
    labels.push_back(alphabet.text(letter).str());
  return labels;
}

void InterfaceTask::setCounterexample(ArrayRef<Action> run) {
  Run counterexample;
  for (Action action : run)
    if (LabelId label = system->alphabet().label(action); thread && thread->statementTextOfLabel.contains(label))
      counterexample.trace.emplace_back().action = thread->statementTextOfLabel.at(label);
    else if (!thread || action != TauAction)
      counterexample.trace.emplace_back().action = system->alphabet().text(action).str();
  result.counterexample = std::move(counterexample);
}

/// Sets the verdict and its explanation, and adds the interface's source or a counterexample.
void InterfaceTask::reportFoundInterface(const FoundInterface &found) {
  InterfaceReport &report = *result.report;
  report.safe = true;
  report.permissive =
      found.isProvedPermissive ? InterfaceReport::Permissiveness::Proved : InterfaceReport::Permissiveness::NotRefuted;
  result.verdict = Verdict::Holds;
  switch (found.environments) {
  case Environments::All:
    report.outcome = InterfaceReport::Outcome::AllEnvironmentsSafe;
    result.reason = "in every environment";
    return writeInterfaceSource(*found.interface);
  case Environments::None: {
    report.outcome = InterfaceReport::Outcome::NoEnvironmentSafe;
    report.safe = false;
    result.verdict = Verdict::Violated;
    result.reason = "in every environment: " + componentName + " comes to ERROR by itself";
    if (thread && thread->internalFailure) {
      result.counterexample = thread->internalFailure;
      return;
    }
    LtsBuilder nothing(alphabet);
    nothing.addState();
    WordSearch search = findWronglyAllowed(*system, nothing.build("nothing"), budget);
    return setCounterexample(search.run);
  }
  case Environments::Some:
    report.outcome = InterfaceReport::Outcome::SomeEnvironmentsSafe;
    result.reason = "in environments that keep to an interface of " + plural(found.interface->stateCount(), "state");
    if (options.method == InterfaceOptions::Method::Learn)
      result.reason += found.isProvedPermissive ? "; permissive: proved" : "; permissive: not refuted, not proved";
    return writeInterfaceSource(*found.interface);
  }
}

void InterfaceTask::certifyFound(const FoundInterface &found) {
  if (found.interface)
    certify(*found.interface, found.isProvedPermissive);
  else
    result.certified = !isSafeWord({});
}

bool InterfaceTask::isSafeWord(ArrayRef<Action> word) const {
  return !statesAfter(*system, alphabet, word).count(ErrorState);
}

void InterfaceTask::certify(const Lts &interface, bool permissive) {
  result.certified = certifyInterface(*system, interface, permissive, budget);
  if (result.certified)
    return;
  result.verdict = Verdict::Unknown;
  result.reason += "; it was not certified: " + budget.describe(budget.exceeded());
}

std::optional<InterfaceEvidence> InterfaceTask::findWeakestInterface() {
  bool learns = options.method == InterfaceOptions::Method::Learn;
  result.technique = learns ? LearnMethod : ConstructMethod;
  if (Lowered<void> prepared = prepareSystemAndAlphabet(nullptr); !prepared)
    return unknownEvidence(prepared.error());
  FoundInterface found = learns ? learnInterface(*system, alphabet, options.learner, budget)
                                : constructInterface(*system, alphabet, budget);
  if (learns) {
    result.membershipQueries = found.statistics.membershipQueries;
    result.equivalenceQueries = found.statistics.equivalenceQueries;
  }
  if (found.limit != Budget::Limit::None)
    return unknownEvidence(found.limit);
  if (found.spuriousCounterexamples)
    result.notes.push_back(plural(found.spuriousCounterexamples, "spurious counterexample") +
                           " in the last check of permissiveness");
  reportFoundInterface(found);
  if (options.certify)
    certifyFound(found);
  if (found.interface)
    resultingInterface = std::make_shared<const Lts>(std::move(*found.interface));
  return std::move(result);
}

//===----------------------------------------------------------------------===//
// Checking a user's interface
//===----------------------------------------------------------------------===//

std::optional<InterfaceEvidence> InterfaceTask::checkGivenInterface(Lts given) {
  result.technique = GivenMethod;
  if (Lowered<void> prepared = prepareSystemAndAlphabet(&given); !prepared)
    return unknownEvidence(prepared.error());
  Expected<Lts> interface = asInterface(given, alphabet, budget);
  if (!interface) {
    std::string message = toString(interface.takeError());
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return unknownEvidence(limit);
    lowering.theDiagnostics().error(SMRange(), message);
    return std::nullopt;
  }
  InterfaceReport &report = *result.report;
  report.outcome = InterfaceReport::Outcome::GivenByUser;
  WordSearch allowed = findWronglyAllowed(*system, *interface, budget);
  if (allowed.limit != Budget::Limit::None)
    return unknownEvidence(allowed.limit);
  WordSearch forbidden = findWronglyForbidden(*system, *interface, budget);
  bool isKnown = forbidden.limit == Budget::Limit::None;
  report.safe = !allowed.word;
  report.permissive = !isKnown         ? InterfaceReport::Permissiveness::Unknown
                      : forbidden.word ? InterfaceReport::Permissiveness::Refuted
                                       : InterfaceReport::Permissiveness::Proved;
  if (allowed.word) {
    report.wronglyAllowedTrace = labelTextsOf(*allowed.word);
    setCounterexample(allowed.run);
  }
  if (forbidden.word)
    report.wronglyForbiddenTrace = labelTextsOf(*forbidden.word);
  bool isPermissive = isKnown && !forbidden.word;
  result.verdict = allowed.word || forbidden.word ? Verdict::Violated : isKnown ? Verdict::Holds : Verdict::Unknown;
  result.reason = report.safe ? "safe" : "not safe";
  result.reason += report.safe == isPermissive ? " and " : ", but ";
  result.reason += isPermissive ? "permissive"
                   : isKnown    ? "not permissive"
                                : "not known to be permissive: " + budget.describe(forbidden.limit);
  if (options.certify && isKnown)
    certifyGiven(*interface, allowed, forbidden);
  resultingInterface = std::make_shared<const Lts>(std::move(*interface));
  return std::move(result);
}

std::optional<InterfaceResult> InterfaceTask::findOrCheckInterface(const Lts *given) {
  std::optional<InterfaceEvidence> found = given ? checkGivenInterface(*given) : findWeakestInterface();
  return found ? std::optional(InterfaceResult{std::move(*found), resultingInterface}) : std::nullopt;
}

void InterfaceTask::certifyGiven(const Lts &interface, const WordSearch &allowed, const WordSearch &forbidden) {
  if (result.verdict == Verdict::Holds)
    return certify(interface, true);
  result.certified = (!allowed.word || !isSafeWord(*allowed.word)) && (!forbidden.word || isSafeWord(*forbidden.word));
}

/// Returns an explanation if the alphabet contains a named `step`, or an empty string. An interface assumes that the
/// environment synchronizes on every visible label, but it cannot take part in a step.
static std::string whyNamedStepIsVisible(const InterfaceReport &report, const SystemModel &system, LabelTable &labels) {
  for (LabelId label : namedStepsOf(system, labels)) {
    std::string name = labels.plainText(label).str();
    if (any_of(report.alphabet, [&](StringRef seen) { return seen == name || seen.starts_with(name + "."); }))
      return "environments would see the step '" + name +
             "', in which they cannot take part; hide it, or make it an action";
  }
  return "";
}

static InterfaceEvidence unknownInterfaceEvidence(std::string reason) {
  InterfaceEvidence unknown;
  unknown.verdict = Verdict::Unknown;
  unknown.reason = std::move(reason);
  return unknown;
}

/// Makes the verdict unknown and appends ", but <clause>" to its reason. Keeps the interface in the report. This is for
/// systems in the file that the interface does not cover.
static void leaveUndecided(InterfaceEvidence &found, const Twine &clause) {
  found.verdict = Verdict::Unknown;
  found.reason += (", but " + clause).str();
  found.certified.reset();
}

/// The features that the explicit-state methods support, and those that predicate abstraction supports.
static constexpr FeatureSet FeaturesOfInterfaces =
    FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
static constexpr FeatureSet FeaturesOfPredicates =
    FeaturesKeptByDecomposition | FeatureSet{Feature::Invariant, Feature::Acceptance};

static FeatureSet featuresOf(const InterfaceQuestion &question, const Model &model) {
  return featuresOf(question.componentName(model), question.observer, model);
}

/// Returns true if the question needs predicate abstraction rather than an explicit-state method.
static bool needsPredicates(Lowering &lowering, const InterfaceQuestion &question, const InterfaceOptions &options) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.componentName(model));
  const ObserverModel *observer = model.findObserver(question.observer);
  if (!featuresOf(question, model).isSubsetOf(FeaturesOfPredicates))
    return false;
  if (options.method == InterfaceOptions::Method::MayMust)
    return true;
  if (data && !outsideUsesOf(*data, model).empty())
    return !whyInfinite(*data).empty();
  return observer || isOpenComposite(lowering, question);
}

/// Explains why an interface cannot cover the named steps of a system with data, or the conditions of its property.
/// Returns an empty string if it can.
static std::string whyNotCovered(const InterfaceReport &report, const InterfaceQuestion &question,
                                 const SystemModel &data, const Model &model) {
  if (std::string obstacle = whyNamedStepIsVisible(report, data, *model.labels); !obstacle.empty())
    return obstacle;
  std::vector<const VariableModel *> shared;
  for (const ComponentModel &component : model.components)
    append_range(shared, make_pointer_range(component.shared));
  return whyConditionsReadForeignData(data, question.observer, shared, model);
}

/// Adds a warning note if the interface has an action that clears a buffer. The interface treats an action that the
/// component refuses as harmless, but an environment can clear a buffer without the component taking part.
static void addBufferClearingNote(InterfaceEvidence &found, const SystemModel &data, LabelTable &labels) {
  std::vector<LabelId> seen;
  for (const SystemLeaf &buffer : make_filter_range(data.leaves, isBufferLeaf))
    for (LabelId clearing : labelsInSystem(buffer.component->alphabet.front(), buffer, labels)) {
      // If a relabeling gives the clear action the name of a channel `c`, the alphabet lists it as `c.0`, `c.1` and so
      // on.
      auto names = [&](StringRef action) {
        return action.consume_front(labels.text(clearing)) && (action.empty() || action.front() == '.');
      };
      if (any_of(found.report->alphabet, names) && !is_contained(seen, clearing))
        seen.push_back(clearing);
    }
  if (!seen.empty())
    found.notes.push_back("it does not cover an environment that clears a buffer by itself, with " +
                          describeActions(seen, labels));
}

/// Makes the verdict "safe" unknown if the model uses the component in a way that the interface does not cover. For
/// example, an environment can observe and block an internal channel of the component, but not send on it. A run to
/// ERROR stays valid.
static std::optional<InterfaceEvidence> withdrawSafetyIfUncovered(std::optional<InterfaceEvidence> found,
                                                                  Lowering &lowering, const InterfaceQuestion &question,
                                                                  ConstraintReading reading) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.componentName(model));
  if (!found || !found->report || (!found->report->safe && !found->report->bestSafe))
    return found;
  if (std::string obstacle = data ? whyNotCovered(*found->report, question, *data, model) : ""; !obstacle.empty())
    return unknownInterfaceEvidence(std::move(obstacle));
  if (std::string obstacle = data ? whyPropertyNeedsSystem(*data, lowering, question) : ""; !obstacle.empty())
    return unknownInterfaceEvidence(std::move(obstacle));
  bool restricts = found->report->outcome != InterfaceReport::Outcome::AllEnvironmentsSafe;
  if (std::string step = data ? describeIndivisibleStep(*data, question.propertyName(model), model, restricts) : "";
      !step.empty()) {
    if (std::string doubt = whyNotProvedSafe(lowering, question, reading); !doubt.empty())
      return unknownInterfaceEvidence(step + "; " + doubt);
    found->notes.push_back(
        "it may not cover all that another component does in one step, but a search has shown that " + data->name +
        " fails in no system of the file");
  }
  Lowered<UncoveredNames> joined = findUncoveredNames(lowering, question);
  if (!joined && !joined.error().isLimit())
    return std::nullopt;
  std::string name = question.componentName(model).str();
  if (joined && !joined->nameInSubject) {
    if (data)
      addBufferClearingNote(*found, *data, *model.labels);
    if (joined->nameInProperty && found->verdict == Verdict::Holds)
      leaveUndecided(*found, "it does not cover a composition in which '" +
                                 model.labels->text(*joined->nameInProperty) + "' can happen without " + name);
    return found;
  }
  InterfaceEvidence unknown = unknownInterfaceEvidence(
      !joined ? joined.error().reason
              : "'" + model.labels->text(*joined->nameInSubject).str() + "' is used both within " + name +
                    " and outside of it, which an interface cannot tell apart; ask about a "
                    "composition that has all its users");
  unknown.technique = found->technique;
  return unknown;
}

static std::string whyInterfaceUnsupported(const InterfaceQuestion &question, const Model &model) {
  if (const SystemModel *data = model.findSystem(question.componentName(model)); data && peeksIntoBuffers(*data))
    return data->name + " looks into a buffer, and an interface cannot say how the environment changes that";
  return whyDeclined(featuresOf(question, model), FeaturesOfInterfaces);
}

std::optional<InterfaceResult> analyzeOpenThread(const OpenThread &thread, Lowering &lowering,
                                                 const InterfaceQuestion &question, const InterfaceOptions &options,
                                                 const Lts *given) {
  return InterfaceTask(lowering, question, options, &thread).findOrCheckInterface(given);
}

/// Checks a user's interface against the one that predicate abstraction finds. Returns nullopt unless the found
/// interface has all actions of the user's, and no conditions on values.
static std::optional<InterfaceResult> checkByPredicates(Lowering &lowering, const InterfaceQuestion &question,
                                                        const Lts &given, const InterfaceOptions &options) {
  std::optional<InterfaceResult> found = findByPredicates(lowering, question, options);
  if (!found || found->evidence.verdict != Verdict::Holds || found->evidence.certified == false ||
      found->letterByCondition)
    return std::nullopt;
  // Use the found interface in place of the component: with ERROR for what it forbids, it has the same legal words.
  OpenThread legal{question.componentName(lowering.theModel()).str(),
                   std::make_shared<const Lts>(completedProperty(*found->automaton))};
  auto isLetter = [&](Action action) { return legal.lts->alphabet().find(given.alphabet().text(action)).has_value(); };
  if (!all_of(given.alphabet().actions(), isLetter))
    return std::nullopt;
  legal.visibleLabels = legal.lts->alphabet().labels();
  legal.internalActions = found->evidence.report->internalActions;
  legal.notes = found->evidence.notes;
  return analyzeOpenThread(legal, lowering, question, options, &given);
}

static std::optional<InterfaceResult> analyzeBySuitableMethod(Lowering &lowering, const InterfaceQuestion &question,
                                                              const InterfaceOptions &options, const Lts *given) {
  if (!given && needsPredicates(lowering, question, options))
    return findByPredicates(lowering, question, options);
  const SystemModel *data = lowering.theModel().findSystem(question.componentName(lowering.theModel()));
  if (given && data && !whyInfinite(*data).empty() && needsPredicates(lowering, question, options) &&
      (!outsideUsesOf(*data, lowering.theModel()).empty() || !whyUnbounded(*data, lowering).empty()))
    if (std::optional<InterfaceResult> checked = checkByPredicates(lowering, question, *given, options))
      return checked;
  return InterfaceTask(lowering, question, options).findOrCheckInterface(given);
}

std::optional<InterfaceResult> analyzeDefinition(Lowering &lowering, const InterfaceQuestion &question,
                                                 const InterfaceOptions &options, const Lts *given) {
  if (std::string why = whyInterfaceUnsupported(question, lowering.theModel()); !why.empty())
    return InterfaceResult{unknownInterfaceEvidence(std::move(why))};
  std::optional<InterfaceResult> judged = analyzeBySuitableMethod(lowering, question, options, given);
  std::optional<InterfaceEvidence> found =
      judged ? withdrawSafetyIfUncovered(std::move(judged->evidence), lowering, question, options.reading)
             : std::nullopt;
  if (!found)
    return std::nullopt;
  judged->evidence = std::move(*found);
  return judged;
}

void weakenForOtherConstants(InterfaceEvidence &found, StringRef definition, Lowering &lowering) {
  const Model &model = lowering.theModel();
  Value open = Value::ofLabel(model.labels->intern(OpenArgument), *model.labels);
  std::vector<Value> defaults = withDefaultArguments(definition, {}, model);
  if (defaults.empty() || found.verdict == Verdict::Unknown)
    return;
  auto isOther = [&](const DefinitionUse &use) {
    return any_of(zip(defaults, use.arguments), [&](auto values) {
      auto [general, passed] = values;
      return general != open && general != passed;
    });
  };
  ArrayRef<DefinitionUse> uses = usesOfDefinition(definition, lowering);
  const DefinitionUse *other = find_if(uses, isOther);
  if (other == uses.end())
    return;
  found.reason += ", for its default constants only";
  if (found.verdict == Verdict::Holds)
    leaveUndecided(found, other->system + " has " + instanceName(definition, other->arguments, *model.labels));
}

/// Analyzes the definition in isolation, and then weakens the answer if a system in the file uses the definition in a
/// way that no environment can, for example with other constants.
static std::optional<InterfaceEvidence> analyzeDefinitionAndItsUses(Lowering &lowering,
                                                                    const InterfaceQuestion &question,
                                                                    const InterfaceOptions &options, const Lts *given) {
  std::optional<InterfaceResult> judged = analyzeDefinition(lowering, question, options, given);
  if (!judged)
    return std::nullopt;
  InterfaceEvidence &found = judged->evidence;
  if (!found.report || !found.report->safe)
    return std::move(found);
  const Model &model = lowering.theModel();
  weakenForOtherConstants(found, question.componentName(model), lowering);
  bool restricts = found.report->outcome != InterfaceReport::Outcome::AllEnvironmentsSafe;
  for (const std::string &system : systemsWithFailure(lowering, question, options.reading)) {
    found.notes.push_back("it fails in " + system + ", which " + (restricts ? "breaks the interface or " : "") +
                          "does what no environment of " + question.componentName(model).str() + " by itself can");
    if (!restricts && found.verdict == Verdict::Holds)
      leaveUndecided(found, "not in " + system);
  }
  return std::move(found);
}

std::optional<InterfaceEvidence> findInterface(Lowering &lowering, const InterfaceQuestion &question,
                                               const InterfaceOptions &options) {
  return analyzeDefinitionAndItsUses(lowering, question, options, nullptr);
}

std::optional<InterfaceEvidence> checkInterface(Lowering &lowering, const InterfaceQuestion &question, const Lts &given,
                                                const InterfaceOptions &options) {
  return analyzeDefinitionAndItsUses(lowering, question, options, &given);
}

static std::optional<InterfaceEvidence> findInterfaceForGoal(Lowering &lowering, const InterfaceQuestion &question,
                                                             const InterfaceOptions &options) {
  const Model &model = lowering.theModel();
  std::optional<SpawnedThreads> threads = findSpawnedThreads(model, question.componentName(model));
  if (!threads)
    return findInterface(lowering, question, options);
  std::vector<ThreadInterface> all = interfacesOfThreads(*threads, lowering, question, options);
  return all.empty() ? std::nullopt : std::optional(mergeThreadInterfaces(all));
}

namespace {

class InterfaceEngine : public Engine {
public:
  explicit InterfaceEngine(InterfaceOptions options) : Engine("", "", Input::Source), options(std::move(options)) {}

  std::string obstacle(const Task &task) const override {
    return task.question && task.question->goalKind == Goal::Kind::Interface ? "" : "it is for interfaces";
  }

  FeatureSet features(const Task &) const override { return FeaturesOfInterfaces; }

  Expected<Finding> run(const Task &task, const Budget &) const override {
    const Model &model = task.lowering->theModel();
    const Question &asked = *task.question;
    InterfaceQuestion question{*model.findDefinition(asked.system), model.findDefinition(asked.property), ""};
    InterfaceOptions chosen = options;
    chosen.method = StringSwitch<InterfaceOptions::Method>(asked.goal ? asked.goal->method.text : "")
                        .Case(ConstructMethod, InterfaceOptions::Method::Construct)
                        .Case(LearnMethod, InterfaceOptions::Method::Learn)
                        .Case(MayMustMethod, InterfaceOptions::Method::MayMust)
                        .Default(options.method);
    chosen.reading = asked.semantics.constraintSemantics;
    chosen.certify = task.wantsCertification();
    const SystemModel *data = model.findSystem(asked.system);
    if (data && !question.property && model.findObserver(asked.property))
      question.observer = asked.property;
    if (data && (!whyInfinite(*data).empty() || (question.property && model.findObserver(asked.property))))
      chosen.method = InterfaceOptions::Method::MayMust;
    std::optional<InterfaceEvidence> found;
    if (question.property || !question.observer.empty()) {
      found = findInterfaceForGoal(*task.lowering, question, chosen);
    } else {
      found.emplace().reason = "interfaces are for properties that are processes";
    }
    return found ? Finding{std::move(*found)} : Finding();
  }

private:
  InterfaceOptions options;
};

} // namespace

std::unique_ptr<Engine> interfaceEngine(InterfaceOptions options) {
  return std::make_unique<InterfaceEngine>(std::move(options));
}

} // namespace tenon
