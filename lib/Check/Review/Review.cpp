//===- Review.cpp - Detecting misleading verdicts -------------------------===//
//
// Comparing alphabets shows most vacuous goals. If the system has an action of the property but may never reach it, a
// bounded search looks for that action. If the search is inconclusive, or the action is hidden, the goal is not marked.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Review/Review.h"

#include "CoveredChannels.h"
#include "DroppedConditions.h"
#include "LoneActions.h"
#include "LooseEnds.h"
#include "MissingThreads.h"
#include "OwnCopies.h"
#include "PlainActions.h"
#include "ShortNames.h"
#include "TrivialGoals.h"
#include "UnaskedFaults.h"
#include "UnsetVariables.h"
#include "UnusedProperties.h"
#include "WrongNames.h"

#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Check/Goals/LargeSides.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Check/Goals/Specification.h"
#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/Channels/ColumnMessages.h"
#include "tenon/Lower/Finite/ComparedSystems.h"
#include "tenon/Lower/Memory/SharedLists.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Steps/StepArguments.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// A property, with its actions as the system names them.
struct Review::PropertyAlphabet {
  std::string name;
  SMRange location;
  /// True if the property is composed into the system. It then does by itself each action that no process has.
  bool isComposedIntoSystem = false;
  bool startsWithConstraint = false; ///< True if the property tests a constraint before any action.
  std::vector<LabelId> allowedActions = {}, forbiddenActions = {};
};

/// The actions of a system, and what the review has found out about it so far.
struct Review::ReviewedSystem {
  ReviewedSystem(StringRef system, Lowering &lowering) : actions(system, lowering) {}
  SystemActions actions;
  std::vector<PropertyAlphabet> composedProperties;
  StringSet<> loneActionNames;
  bool hasPropertyActingAlone = false;
  bool hasCheckedPriorityMasking = false, reachesUncheckedError = false;
  StringMap<std::string> shortNames;
};

Review::Review(Lowering &lowering, const CheckOptions &options) : lowering(lowering), options(options) {}
Review::~Review() = default;

std::unique_ptr<Reviewer> makeReview(Lowering &lowering, const CheckOptions &options) {
  return std::make_unique<Review>(lowering, options);
}

Review::ReviewedSystem &Review::reviewedSystemOf(StringRef system) {
  std::unique_ptr<ReviewedSystem> &subject = reviewedSystems[system.str()];
  if (subject)
    return *subject;
  subject = std::make_unique<ReviewedSystem>(system, lowering);
  const SystemActions &actions = subject->actions;
  // Skip the systems that Tenon generates to isolate a contract, since their connections are not the user's mistakes.
  if (!lowering.theModel().isolated.contains(system)) {
    subject->loneActionNames = warnOfLoneActions(actions, lowering, [&](ArrayRef<LabelId> labels) {
      return provesActionsUnreachable(actions.system, labels, nullptr);
    });
    warnOfUnconnectedParts(actions, subject->loneActionNames, lowering);
    reviewUnmatchedChannelNames(actions.participants, system, lowering);
    refusePerPrefixCopies(actions, lowering);
    reviewSynchronizedCopies(actions, lowering);
    reviewSingleIndexPrefixes(actions, lowering);
    reviewPlainActions(actions, lowering);
  }
  for (const Participant &who : actions.participants) {
    if (!who.isProperty || !actions.hasProcesses())
      continue;
    PropertyAlphabet &watcher = subject->composedProperties.emplace_back(
        PropertyAlphabet{who.leaf.definition, {}, /*isComposedIntoSystem=*/true});
    for (const Participant::ParticipantAction &part : who.actions) {
      (part.hasTransition ? watcher.allowedActions : watcher.forbiddenActions).push_back(part.labelInSystem);
      if (!actions.usesOf(part.labelInSystem).empty())
        continue;
      subject->hasPropertyActingAlone = true;
      subject->loneActionNames.insert(actions.nameOf(part.labelInSystem));
      if (!watcher.location.isValid())
        watcher.location = sourceRangeOfAction(who, part.labelInDefinition, lowering.theModel());
    }
    if (watcher.location.isValid() && lowering.isFirstWarningAt(watcher.location))
      warnOfAbsentActions(watcher, actions);
  }
  return *subject;
}

bool Review::rejectsQuestions(ArrayRef<Question> questions, bool isWholeFile) {
  if (questions.empty())
    return false;
  bool refuses = isWholeFile && refuseUnusedProperties(questions, lowering);
  if (refuseDroppedConditions(questions, lowering) || refuses)
    return true;
  // Check the connections of systems with data now, since an error in them prevents all verdicts.
  for (const Question &question : questions)
    if (question.isAboutClosedSystem() && lowering.theModel().hasData(question.system))
      reviewedSystemOf(question.system);
  return any_of(lowering.theDiagnostics().all(),
                [](const Diagnostic &found) { return found.severity == Severity::Error && !found.name.empty(); });
}

void Review::warnAboutUnansweredQuestion(const Question &question) {
  warnOfPriorityMasking(question, nullptr);
  reviewTrivialGoals(question, {}, lowering);
}

void Review::warnOfPriorityMasking(const Question &question, const Answer *result) {
  ReviewedSystem &subject = reviewedSystemOf(question.system);
  if (!std::exchange(subject.hasCheckedPriorityMasking, true) && subject.actions.hasProcesses())
    warnOfMaskedFaults(question.system, result, lowering, options);
}

void Review::addImplicitErrorCheck(std::vector<Answer> &results, const Question &question, ReviewedSystem &subject) {
  // Skip a system that has only properties, which reach ERROR by design.
  ArrayRef<Participant> parts = subject.actions.participants;
  if (impliesErrorCheck(question, lowering) && (parts.empty() || !all_of(parts, std::mem_fn(&Participant::isProperty))))
    if (std::optional<Answer> error = findUncheckedError(results.front(), question.method, lowering, options)) {
      subject.reachesUncheckedError = error->verdict == Verdict::Violated;
      results.push_back(std::move(*error));
    }
  if (Answer &first = results.front(); subject.reachesUncheckedError && first.verdict == Verdict::Holds &&
                                       is_contained({CheckKind::Deadlock, CheckKind::Race}, first.kind))
    if (!StringRef(first.reason).contains(EndsInErrorRemark))
      first.reason += (first.reason.empty() ? "" : "; ") + std::string(EndsInErrorRemark);
}

//===----------------------------------------------------------------------===//
// Properties that observe nothing
//===----------------------------------------------------------------------===//

/// Whether lowering the system's components to LTSs would take noticeable time.
static bool areComponentLtssLarge(StringRef system, Lowering &lowering) {
  const SystemModel *data = lowering.theModel().findSystem(system);
  return data && whyInfinite(*data).empty() &&
         (isBetterSearchedWhole(system, lowering) ||
          !lowering.hasSmallParts(*data, tuning::MaxTransitionsForReviewLts));
}

/// Returns the property of a question with its alphabet, or nullopt if it cannot be lowered. The alphabet is empty for
/// formulas and progress tests, since LivenessReview.cpp handles those.
std::optional<Review::PropertyAlphabet> Review::propertyAlphabetOf(const Question &question) {
  const Model &model = lowering.theModel();
  PropertyAlphabet watcher{question.property, question.goal ? question.goal->property.range : SMRange()};
  if (const ProcessModel *process = model.findProcess(watcher.name); process && !watcher.location.isValid())
    watcher.location = process->name.range; // The property was named on the command line.
  std::vector<LabelId> alphabet;
  DenseSet<LabelId> allowed;
  const SystemModel *system = model.findSystem(question.system);
  if (const ObserverModel *unbound = model.findObserver(watcher.name); unbound && system) {
    auto observer =
        question.observer() ? question.observer() : bindObserver(*unbound, *system, model, lowering.theDiagnostics());
    if (!observer)
      return std::nullopt;
    alphabet = observer->alphabet;
    for (const ObserverState &state : observer->states)
      for (const ObserverTransition &transition : state.transitions) {
        watcher.startsWithConstraint |= transition.constraint && &state == &observer->states.front();
        if (!state.rejecting && transition.target != ErrorTarget && !observer->states[transition.target].rejecting)
          allowed.insert(transition.labels.begin(), transition.labels.end());
      }
  } else if (std::optional<DefinitionRef> definition = model.findDefinition(watcher.name)) {
    LtsRef property = lowering.lts(*definition).value_or(nullptr);
    if (!property)
      return std::nullopt;
    alphabet = property->alphabet().labels();
    allowed = transitionLabelsOf(*property, /*isProperty=*/true);
  }
  for (LabelId label : alphabet)
    (allowed.contains(label) ? watcher.allowedActions : watcher.forbiddenActions).push_back(label);
  if (isTarget(watcher.name)) // The monitor of a target allows only the actions that are not targets.
    watcher.allowedActions.clear();
  return watcher;
}

void Review::warnOfAbsentActions(const PropertyAlphabet &watcher, const SystemActions &actions) {
  std::vector<LabelId> absent = watcher.allowedActions;
  // It is fine for the system to lack a forbidden action, unless it has that action under a similar name.
  copy_if(watcher.forbiddenActions, std::back_inserter(absent), [&](LabelId label) {
    LabelPath name = actions.pathOf(label);
    return watcher.isComposedIntoSystem || isTarget(watcher.name) || !actions.labelsWithName(name).empty() ||
           !actions.similarlySpelled(name).empty() || !actions.labelsWithOtherPrefix(name).empty();
  });
  erase_if(absent, [&](LabelId label) { return !actions.usesOf(label).empty(); });
  if (absent.empty())
    return;
  std::string labels = actions.describe(absent), likely = actions.describeLikelyIntended(absent);
  if (absent.size() == 1)
    labels = "'" + labels + "'";
  std::string text = watcher.isComposedIntoSystem
                         ? "in " + actions.system + ", only the property " + watcher.name + " has " + labels +
                               ", so it does " + (absent.size() > 1 ? "them" : "that") + " alone"
                         : labels + (isTarget(watcher.name) ? "" : " of property '" + watcher.name + "'") + " never " +
                               (absent.size() > 1 ? "occur" : "occurs") + " in " + actions.system;
  lowering.theDiagnostics().warning(Warning::AbsentAction, watcher.location,
                                    likely.empty() ? text : text + "; " + likely);
}

static LtsRef withoutErrorTransitions(const Lts &lts) {
  LtsBuilder builder(lts.alphabet());
  builder.reserveStates(lts.stateCount());
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &transition : lts.successors(state))
      if (transition.target != ErrorState)
        builder.addAction(state, transition.action, transition.target);
  return std::make_shared<const Lts>(builder.build(lts.name()));
}

bool Review::provesActionsUnreachable(StringRef name, ArrayRef<LabelId> labels, const Answer *result) {
  const Model &model = lowering.theModel();
  if (any_of(labels, [&](LabelId label) { return model.labels->isTagged(label); }))
    return false; // A search cannot observe hidden actions.
  bool isAsked =
      result && (result->expectation == Expectation::Vacuous || expectsVacuous(model, name, result->property));
  auto forbidding = [&](ArrayRef<LabelId> forbidden) {
    LtsBuilder builder(model.labels);
    StateId start = builder.addState();
    for (LabelId label : forbidden)
      builder.add(start, label, ErrorState);
    return std::make_shared<const Lts>(builder.build("NEVER"));
  };
  const SystemModel *data = model.findSystem(name);
  bool isAboutPrograms = result && result->answeredBy ? result->isAboutPrograms
                                                      : (!result || result->kind == CheckKind::Repair) &&
                                                            shouldUsePrograms({options, name}, lowering);
  if (isAboutPrograms || areComponentLtssLarge(name, lowering)) {
    Lowered<ProgramSystem> system =
        lowerSystem(*model.findSystem(name), lowering, {.keepsChoices = true, .isHasty = true});
    if (!system)
      return false;
    system->monitor = monitorOf(*forbidding(labels), *system->terms);
    matchMessagesInMonitor(*system, *model.findSystem(name), model);
    auto look = [&](uint64_t maxStates, uint64_t maxSets) {
      Task task{.aim = SafetyAim{.wantedCounterexample = WantedCounterexample::None},
                .programs = &*system,
                .maxStates = maxStates,
                .maxSymbolicStates = maxSets};
      return decide(task, *options.engines, lowering.theBudget()).verdict();
    };
    // If an explicit-state search gave the answer, it is also the quickest way to find an action.
    Verdict never = result && result->hasStatistics ? look(tuning::StatesForVacuitySearch, 0) : Verdict::Unknown;
    return (never == Verdict::Unknown ? look(0, isAsked ? 0 : tuning::SetsForVacuitySearch) : never) == Verdict::Holds;
  }
  Lowered<Network> network = data && !whyInfinite(*data).empty() ? notLowered() : lowering.networkNamed(name);
  if (!network)
    return false;
  Alphabet occurring = network->alphabet();
  std::vector<LabelId> wanted = lowering.channelsOf(name).expandChannels(labels, occurring);
  erase_if(wanted, [&](LabelId label) { return !occurring.contains(label); });
  if (wanted.empty())
    return true;
  LtsRef never = network->relabelledToRules(forbidding(wanted));
  wanted = never->alphabet().labels();
  for (Component &component : network->components)
    // If no result has shown the system to be safe, it may reach ERROR by itself, which would end this search. So
    // remove those transitions.
    if (!result && none_of(wanted, [&](LabelId label) { return component.lts->alphabet().contains(label); }))
      component.lts = withoutErrorTransitions(*component.lts);
  network->components.push_back({"NEVER", never});
  const Engine *direct = &options.engines->direct(), *winner = result ? result->answeredBy : nullptr;
  Task task{.aim = SafetyAim(), .network = &*network};
  task.maxStates = std::max(tuning::StatesForVacuitySearch, winner == direct ? result->statistics.states : 0);
  Finding finding = decide(task, *options.engines, lowering.theBudget(), direct);
  task.maxStates = 0;
  if (finding.limit == Budget::Limit::States && winner && winner != direct && winner->input == Engine::Input::Network) {
    // The user has not asked for this extra search, so limit its work in proportion to the goal's own search.
    Budget share;
    share.inherit(lowering.theBudget());
    share.limitWork(2 * result->work + options.engines->schedule().firstRoundWork);
    finding = decide(task, *options.engines, share, winner);
  } else if (finding.limit == Budget::Limit::States && result && result->contracts()) {
    Budget share;
    share.inherit(lowering.theBudget());
    share.limitWork(tuning::VacuityWorkAfterContracts);
    finding = decide(task, *options.engines, share);
  }
  task.jobs = options.jobs;
  if (finding.limit == Budget::Limit::States && isAsked)
    finding = decide(task, *options.engines, lowering.theBudget());
  return finding.verdict() == Verdict::Holds;
}

/// Whether the last step of a counterexample is one of these actions, and a process does it.
static bool counterexampleEndsWithAny(const Answer &result, ArrayRef<LabelId> labels, const SystemActions &actions) {
  if (!result.counterexample || result.counterexample->trace.empty())
    return false;
  LabelPath action = actions.pathOf(result.counterexample->trace.back().labelId);
  // Match in both directions, since one label may be a channel `c` and the other a message `c.3`.
  return any_of(labels, [&](LabelId label) {
    LabelPath name = actions.pathOf(label);
    return actions.hasTransition(label) && (startsWith(name, action) || startsWith(action, name));
  });
}

void Review::markIfVacuous(Answer &result, const PropertyAlphabet &watcher, const SystemActions &actions) {
  if (result.vacuous || watcher.allowedActions.empty() || watcher.startsWithConstraint ||
      counterexampleEndsWithAny(result, watcher.forbiddenActions, actions))
    return;
  std::vector<LabelId> done;
  copy_if(watcher.allowedActions, std::back_inserter(done),
          [&](LabelId label) { return actions.hasTransition(label); });
  // In a comparison, other components may write the system's variables. They could then enable an action that the
  // system never reaches by itself.
  bool isClosed = (result.kind != CheckKind::Refinement && result.kind != CheckKind::Simulation) ||
                  !environmentWritesVariables({lowering, actions.system}, {lowering, watcher.name});
  if (done.empty() ||
      (result.verdict == Verdict::Holds && isClosed && provesActionsUnreachable(actions.system, done, &result)))
    result.setVacuous(actions.explainVacuity(watcher.name, watcher.allowedActions));
}

/// Returns the labels that a comparison with this specification observes: its specificationAlphabet(), plus the names
/// of its channels, which match the messages of the system's components.
static std::optional<Alphabet> comparedLabels(StringRef specification, const SystemActions &actions,
                                              Lowering &lowering) {
  const std::shared_ptr<LabelTable> &table = lowering.theModel().labels;
  std::vector<LabelId> labels;
  for (const Participant &who : actions.participants)
    append_range(labels, map_range(who.actions, std::mem_fn(&Participant::ParticipantAction::labelInSystem)));
  Lowered<Alphabet> watched = specificationAlphabet(specification, {table, labels}, lowering);
  if (!watched)
    return std::nullopt;
  labels = watched->labels();
  for (LabelId channel : make_first_range(lowering.channelsOf(specification).all()))
    if (actions.usesOf(channel).empty() || lowering.channelsOf(actions.system).find(channel))
      labels.push_back(channel);
  erase_if(labels, [&](LabelId label) { return table->isTagged(label); });
  return Alphabet(table, std::move(labels));
}

/// Lowers one side of a comparison to programs, if it has named steps with arguments that their labels omit. Otherwise
/// returns nullopt.
static std::optional<ProgramSystem> lowerIfStepsHaveArguments(StringRef side, Lowering &lowering) {
  if (!featuresOf(side, "", lowering.theModel()).contains(Feature::StepArguments))
    return std::nullopt;
  return toOptional(lowerSystem(*lowering.theModel().findSystem(side), lowering));
}

/// Whether the system has a plain action `s`, and the specification has a step `s(x)` whose labels include the
/// arguments.
static bool sharesStepNameOnly(StringRef specification, const SystemActions &actions, Lowering &lowering) {
  if (!featuresOf(specification, "", lowering.theModel()).contains(Feature::StepValues))
    return false;
  Lowered<ProgramSystem> programs = lowerSystem(*lowering.theModel().findSystem(specification), lowering);
  if (!programs)
    return false;
  DenseSet<LabelId> steps;
  for (const Program &program : programs->components)
    for (const ProgramTransition &transition : program.transitions)
      if (transition.action.signature)
        steps.insert(programs->visible(transition.action.label));
  return any_of(actions.participants, [&](const Participant &who) {
    return !who.isProperty && any_of(who.actions, [&](const Participant::ParticipantAction &part) {
      return part.hasTransition && part.labelInSystem != LabelTable::Tau && steps.contains(part.labelInSystem);
    });
  });
}

/// Whether the system and the specification share an action once the arguments of named steps are added to the labels,
/// so that the step `s(1)` matches the action `s[1]`.
static bool sharesActionViaStepArguments(StringRef specification, const Alphabet &watched, const SystemActions &actions,
                                         Lowering &lowering) {
  const LabelTable &table = *watched.table();
  auto isValueAmong = [&](const DenseSet<LabelId> &steps, LabelId label) {
    return any_of(table.prefixes(label), [&](LabelId name) { return name != label && steps.contains(name); });
  };
  if (std::optional<ProgramSystem> programs = lowerIfStepsHaveArguments(specification, lowering)) {
    DenseSet<LabelId> steps = stepsWithUnlabeledArguments(*programs);
    for (const Participant &who : actions.participants)
      for (const Participant::ParticipantAction &part : who.actions)
        if (part.hasTransition && !who.isProperty && isValueAmong(steps, part.labelInSystem))
          return true;
  }
  std::optional<ProgramSystem> programs = lowerIfStepsHaveArguments(actions.system, lowering);
  if (!programs)
    return false;
  DenseSet<LabelId> steps;
  for (LabelId step : stepsWithUnlabeledArguments(*programs))
    if (any_of(watched.labels(), [&](LabelId label) { return label != step && table.covers(step, label); }))
      steps.insert(step);
  if (steps.empty())
    return false;
  addArgumentsToLabels(*programs, steps);
  if (!FiniteStates::canEnumerate(*programs))
    return false;
  std::optional<Lts> whole = expectedToStdOptional(lowerToLts(*programs, lowering.theBudget()));
  return whole && any_of(transitionLabelsOf(*whole, /*isProperty=*/false),
                         [&](LabelId label) { return watched.contains(label) && isValueAmong(steps, label); });
}

void Review::markIfComparisonVacuous(Answer &result, const std::string &specification, const SystemActions &actions) {
  std::optional<Alphabet> watched = comparedLabels(specification, actions, lowering);
  if (!watched || all_of(actions.participants, std::mem_fn(&Participant::isProperty)))
    return;
  if ((result.kind == CheckKind::Simulation || watched->empty()) &&
      (result.verdict != Verdict::Holds || areVariablesCompared({lowering, actions.system}, {lowering, specification})))
    return;
  if (sharesStepNameOnly(specification, actions, lowering))
    return;
  if (watched->empty())
    return result.setVacuous(specification + " watches no action of " + actions.system +
                             (lowering.theModel().hasData(actions.system) ? ", and no variable is compared" : ""));
  if (sharesActionViaStepArguments(specification, *watched, actions, lowering))
    return;
  // A specification that is a plain product may be too large to compose. So regardless of its size, treat all its
  // actions as allowed if it allows any.
  std::optional<PropertyAlphabet> watcher;
  if (!isPlainProduct(specification, lowering.theModel()))
    watcher = propertyAlphabetOf({options, actions.system, Goal::Kind::Refines, specification});
  else if (allowsSomeAction({lowering, specification}))
    watcher = PropertyAlphabet{.name = specification, .location = {}, .allowedActions = watched->labels()};
  if (watcher)
    markIfVacuous(result, *watcher, actions);
  reviewActionNames(result, specification, watched->labels(), actions, lowering);
}

void Review::reviewPropertyActionNames(Answer &result, const PropertyAlphabet &watcher, const SystemActions &actions) {
  reviewActionNames(result, watcher.name,
                    to_vector(concat<const LabelId>(watcher.allowedActions, watcher.forbiddenActions)), actions,
                    lowering);
}

//===----------------------------------------------------------------------===//
// Deadlocks that properties hide
//===----------------------------------------------------------------------===//

/// Searches the system without its properties for a deadlock. A property can hide one by steps of its own, or by ending
/// the run in ERROR first.
std::optional<Answer> Review::findHiddenDeadlock(const ReviewedSystem &subject, bool mayReachError, double seconds) {
  if (lowering.language().ltsa || subject.composedProperties.empty() ||
      !(subject.hasPropertyActingAlone || mayReachError))
    return std::nullopt;
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  // LTSA has no such search, so for a pure FSP system, limit its time in proportion to the goal's own search.
  Budget budget;
  budget.inherit(lowering.theBudget());
  if (!lowering.theModel().hasData(subject.actions.system))
    budget.limitTo(tuning::HiddenDeadlockBaseSeconds + tuning::HiddenDeadlockTimeFactor * seconds);
  Lowering unwatched = lowering.withoutProperties(unheard, budget);
  CheckOptions unreviewed = options;
  unreviewed.reviewsResults = false;
  std::vector<Answer> found =
      Checker(unwatched, unreviewed).ask({options, subject.actions.system, Goal::Kind::DeadlockFree});
  if (found.empty() || found.front().verdict == Verdict::Holds)
    return std::nullopt;
  for (const PropertyAlphabet &watcher : subject.composedProperties)
    if (!is_contained(found.front().removedProperties, watcher.name))
      found.front().removedProperties.push_back(watcher.name);
  return std::move(found.front());
}

//===----------------------------------------------------------------------===//
// Results
//===----------------------------------------------------------------------===//

/// Returns the names that a system's components have in its network. Does not lower a system with data.
static std::vector<std::string> componentNamesOf(StringRef system, Lowering &lowering) {
  std::vector<std::string> names;
  const Model &model = lowering.theModel();
  if (const SystemModel *data = model.findSystem(system)) {
    for (const SystemLeaf &leaf : data->leaves)
      names.push_back(data->hasProvidersOrBuffers ? leaf.name : leaf.ltsaName(*model.labels));
  } else if (Lowered<Network> network = lowering.networkNamed(system)) {
    for (const Component &component : network->components)
      names.push_back(component.name);
  }
  return names;
}

void Review::annotateRuns(Answer &result, ReviewedSystem &subject) {
  if (!result.counterexample)
    return;
  // The engines for data already use the short names by which properties refer to components.
  if (subject.shortNames.empty() && (result.hasStatistics || !lowering.theModel().findSystem(result.system)) &&
      result.engine.empty() && !result.isAboutPrograms) {
    std::vector<std::string> components = componentNamesOf(result.system, lowering);
    std::vector<StringRef> names{result.property};
    append_range(names, components);
    subject.shortNames = shortNames(names);
  }
  std::vector<Run *> runs = result.runs();
  for (Run *run : runs)
    for (const Run::ComponentStatus &leaf : run->componentStatuses)
      if (auto known = subject.shortNames.find(leaf.name); known != subject.shortNames.end() && result.engine.empty())
        run->displayNames.emplace(leaf.name, known->second);
  auto markLone = [lone = subject.loneActionNames, labels = lowering.theModel().labels](Run::Step &step, size_t) {
    step.hasNoSyncPartner = lone.contains(labels->plainText(step.labelId));
  };
  for (Run *run : runs) {
    annotateSteps(run->trace, markLone);
    annotateSteps(run->cycle, markLone);
    for (const Run::Step &step : concat<Run::Step>(run->trace, run->cycle))
      for (const std::string &mover : step.movers)
        if (auto known = subject.shortNames.find(mover); known != subject.shortNames.end() && result.engine.empty())
          run->displayNames.emplace(mover, known->second);
  }
}

void Review::run(std::vector<Answer> &results, const Question &question) {
  if (results.empty() || lowering.theDiagnostics().hasErrors())
    return;
  reviewUnmatchedChannelNames(question, lowering);
  if (question.goalKind == Goal::Kind::Simulates)
    markIfComparisonVacuous(results.front(), question.system, reviewedSystemOf(question.property).actions);
  if (!question.isAboutClosedSystem())
    return;
  ReviewedSystem &subject = reviewedSystemOf(results.front().system);
  if (subject.actions.participants.empty())
    return addImplicitErrorCheck(results, question, subject);
  // A system that consists only of properties, such as a checked assumption, has no actions for a property to observe.
  bool isWatchable = any_of(subject.actions.participants, [](const Participant &who) { return !who.isProperty; });
  if (question.goalKind == Goal::Kind::Refines) {
    if (!question.goal || question.goal->mapping.empty())
      markIfComparisonVacuous(results.front(), question.property, subject.actions);
  } else if (std::optional<PropertyAlphabet> watcher =
                 question.goalKind && isWatchable ? propertyAlphabetOf(question) : std::nullopt) {
    markIfVacuous(results.front(), *watcher, subject.actions);
    reviewPropertyActionNames(results.front(), *watcher, subject.actions);
    // Skip observers, since bindObserver() has already warned about their absent actions.
    if (!expectsVacuous(lowering.theModel(), question.system, watcher->name) &&
        !lowering.theModel().findObserver(watcher->name))
      warnOfAbsentActions(*watcher, subject.actions);
  }
  bool mayReachError = true;
  for (Answer &result : results)
    if (result.kind == CheckKind::Safety) {
      mayReachError = result.verdict != Verdict::Holds;
      for (const PropertyAlphabet &watcher : subject.composedProperties)
        if (question.goalKind != Goal::Kind::ErrorFree)
          markIfVacuous(result, watcher, subject.actions);
    }
  for (Answer &result : results) {
    if (keepsLtsaDefaults(question, lowering.theModel()))
      break;
    reviewActionNamesInFormula(result, question, subject.actions, lowering);
    if (result.kind == CheckKind::Safety && result.verdict == Verdict::Holds)
      for (const PropertyAlphabet &watcher : subject.composedProperties)
        reviewPropertyActionNames(result, watcher, subject.actions);
  }
  if (Answer &first = results.front(); first.kind == CheckKind::Deadlock && first.verdict == Verdict::Holds)
    if (std::optional<Answer> hidden = findHiddenDeadlock(subject, mayReachError, first.seconds)) {
      std::string names = join(hidden->removedProperties, ", ");
      if (hidden->verdict == Verdict::Unknown && lowering.theModel().hasData(first.system)) {
        first.verdict = Verdict::Unknown;
        first.reason = "it holds with " + names + ", which may hide a deadlock; without that, " + hidden->reason;
      } else if (hidden->verdict == Verdict::Unknown) {
        first.reason = "a short search did not decide whether it also holds without " + names;
      } else {
        first.reason = "but only because of " + names;
        hidden->expectation = first.expectation;
        if (first.expectation == Expectation::Violated) // Only the new deadlock result has to meet `expect violated`.
          first.expectation = Expectation::None;
        results.push_back(std::move(*hidden)); // Append it, so that the others keep their positions in the JSON.
      }
    }
  // If lowering has hit a limit, skip the searches for other faults, which would hit the same limit.
  subject.hasCheckedPriorityMasking |= any_of(results, std::mem_fn(&Answer::hitLoweringLimit));
  warnOfPriorityMasking(question, &results.front());
  reviewTrivialGoals(question, results, lowering);
  addImplicitErrorCheck(results, question, subject);
  for (Answer &result : results) {
    annotateRuns(result, subject);
    if (result.kind == CheckKind::Invariant && result.verdict == Verdict::Holds)
      remarkOnUnsetVariables(result, lowering, options);
    if (result.expectation != Expectation::Vacuous || result.verdict != Verdict::Holds || result.vacuous)
      continue;
    if (Budget::Limit limit = lowering.theBudget().exceeded(); limit != Budget::Limit::None) {
      result.verdict = Verdict::Unknown;
      result.reason = "it holds, but whether it is vacuous is open: " + lowering.theBudget().describe(limit);
    }
  }
}

} // namespace tenon
