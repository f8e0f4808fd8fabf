//===- Checker.cpp - Answering questions about a model --------------------===//

#include "tenon/Check/Goals/Checker.h"

#include "Agenda.h"
#include "KnownDeadlocks.h"
#include "MessageLabels.h"
#include "SourceCertificate.h"
#include "WatchedVariables.h"

#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Check/Goals/LivenessSystem.h"
#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Check/Goals/SimulationCheck.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Front/Sema/BufferMirrors.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/Channels/ColumnMessages.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Properties/Targets.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Lower/Substitution.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static void reportNothingToCheck(DiagnosticEngine &diagnostics) {
  diagnostics.error(SMRange(), "there is nothing to check: the model has no process or component")
      .note("no function runs by itself, not even `main`: write `component Main { … }` and `check Main;`");
}

namespace {

/// Adds the names of the definitions that a process body calls in sequence, such as the composite `PP` in `PP;R`.
void collectCalls(const BodyModel *body, StringSet<> &used) {
  if (!body)
    return;
  for (const CallModel &call : body->calls)
    used.insert(call.name.text);
  for (const BodyModel::Branch &branch : body->branches)
    collectCalls(branch.body, used);
  collectCalls(body->otherwise, used);
  for (const AlternativeModel *alternative : body->alternatives)
    collectCalls(alternative->body, used);
}

} // namespace

Checker::Checker(Lowering &lowering, CheckOptions given)
    : lowering(lowering), options(std::move(given)),
      resultReviewer(options.engines->makeReviewer ? options.engines->makeReviewer(lowering, options)
                                                   : std::make_unique<Reviewer>()) {}
Checker::~Checker() = default;

//===----------------------------------------------------------------------===//
// Targets
//===----------------------------------------------------------------------===//

static StringRef nameOfTarget(const Model &model, std::optional<DefinitionRef> target) {
  return target ? model.definitionName(*target) : defaultSystemName(model);
}

std::vector<std::optional<DefinitionRef>> Checker::defaultCheckTargets() const {
  const Model &model = lowering.theModel();
  std::vector<std::optional<DefinitionRef>> chosen;
  if (options.checksEachDefinition) {
    copy_if(model.definitions, std::back_inserter(chosen),
            [&](const DefinitionRef &definition) { return !model.library.contains(model.definitionName(definition)); });
    return chosen;
  }
  if (model.composites.empty())
    return {std::nullopt};
  StringSet<> used;
  for (const CompositeModel &composite : model.composites) {
    StringSet<> own;
    collectUses(*composite.body, own);
    own.erase(composite.name.text); // A composite that only its own definition refers to still gets the default checks.
    for (const auto &name : own)
      used.insert(name.getKey());
  }
  // Skip controllers, which get a separate verdict. Also skip control games and the safety goals of controller specs,
  // which may legitimately reach ERROR.
  for (const CompositeModel &composite : model.composites)
    if (composite.control != ControlKind::None && any_of(model.composites, std::mem_fn(&CompositeModel::hasVerdict)))
      used.insert(composite.name.text);
  for (const SpecModel &spec : model.specs)
    for (const Name &name : spec.safety)
      used.insert(name.text);
  for (const ProcessModel &process : model.processes)
    for (const LocalModel &local : process.locals)
      collectCalls(local.body, used);
  for (const DefinitionRef &definition : model.definitions)
    if (definition.kind == DefinitionKind::Composite && !used.contains(model.definitionName(definition)))
      chosen.emplace_back(definition);
  if (chosen.empty() && model.specs.empty()) // Every composite is called by some process, so check DEFAULT.
    return {std::nullopt};
  return chosen;
}

/// Lowers the components of the first goal's system, which will be needed anyway, and returns the positions of their
/// declarations. Returns an empty set after an error, so that the caller reports the errors of all components.
static DenseSet<const char *> componentsOfFirstGoal(Lowering &lowering) {
  const Model &model = lowering.theModel();
  const SystemModel *system = model.goals.empty() ? nullptr : model.findSystem(systemOf(model.goals.front()));
  DenseSet<const char *> places;
  if (system && all_of(system->leaves, std::mem_fn(&SystemLeaf::component)) && lowerAndCacheParts(*system, lowering))
    for (const SystemLeaf &leaf : system->leaves)
      places.insert(leaf.component->range.Start.getPointer());
  return places;
}

/// Lowers all definitions, to find errors even in those that no check needs. Returns false after an error. Does nothing
/// for LTSA and MTSA models, since those tools compile only the system that is checked.
bool Checker::compileEverything() {
  Activity activity("translating", &lowering.theDiagnostics().sourceManager());
  if (compilesCleanly || lowering.language().ltsa || !lowering.theModel().specs.empty())
    return compilesCleanly.value_or(true);
  unsigned errors = lowering.theDiagnostics().errorCount();
  const Model &model = lowering.theModel();
  StringSet<> used;
  for (const CompositeModel &composite : model.composites)
    collectUses(*composite.body, used);
  // Lower the outermost composites first, which also lowers the composites nested in them unless there is an error.
  // After an error, try only a few nested composites for further errors, since lowering every level of nesting takes
  // cubic time.
  int retries = 20;
  for (bool isUsed : {false, true})
    for (const DefinitionRef &definition : model.definitions)
      if (StringRef name = model.definitionName(definition);
          used.contains(name) == isUsed && !model.hasData(name) &&
          (definition.kind != DefinitionKind::Composite || !lowering.hasLowered(model.composites[definition.index])) &&
          (!isUsed || lowering.theDiagnostics().errorCount() == errors || retries-- > 0))
        std::ignore = lowering.network(definition);
  DenseSet<const char *> lowered = componentsOfFirstGoal(lowering);
  for (const ComponentModel &component : lowering.theModel().components)
    if (component.extended.isValid() && !lowered.contains(component.range.Start.getPointer()))
      reportLoweringErrors(component, lowering);
  return compilesCleanly.emplace(lowering.theDiagnostics().errorCount() == errors);
}

Lowered<Network> Checker::networkOf(std::optional<DefinitionRef> definition) {
  if (!definition)
    return lowering.defaultNetwork();
  // If the checked composite has the `property` modifier, LTSA checks only its components, and so ignores the modifier.
  if (definition->kind == DefinitionKind::Composite && !lowering.language().ltsa &&
      lowering.theModel().composites[definition->index].modifiers.property) {
    Lowered<LtsRef> whole = lowering.lts(*definition);
    if (!whole)
      return std::unexpected(whole.error());
    return singleComponentNetwork(*whole);
  }
  return lowering.network(*definition);
}

/// Returns the network with the question's property added as the first component, so that the property is blamed if
/// several components fail at once. Labels of the property that the system hides or lacks never occur.
Lowered<Network> Checker::networkWithProperty(const Question &question, std::optional<DefinitionRef> definition) {
  Lowered<Network> network = networkOf(definition);
  if (!network || question.property.empty())
    return network;
  // A step to ERROR preempts steps of lower priority, so compose the network before blockStepsToError() removes such
  // steps.
  if (network->priority && isTarget(question.property) &&
      any_of(network->components, [](const Component &c) { return c.lts->hasError(); })) {
    Expected<Lts> whole = compose(*network, lowering.theBudget(), nullptr, options.jobs);
    if (!whole)
      return std::unexpected(LoweringFailure::fromError(whole.takeError(), lowering.theBudget()));
    network = singleComponentNetwork(std::make_shared<const Lts>(whole->renamed(question.system)));
  }
  DefinitionRef property = *lowering.theModel().findDefinition(question.property);
  Lowered<LtsRef> monitor = lowering.property(property, *network);
  // A deterministic property neither blocks the system nor moves by itself. A nondeterministic one could change which
  // steps priority allows, so compose the system first.
  if (monitor && network->priority && !(*monitor)->isDeterministic()) {
    Lowered<LtsRef> whole = lowering.lts(*definition);
    if (!whole)
      return std::unexpected(whole.error());
    network = singleComponentNetwork(*whole);
    monitor = lowering.property(property, *network);
  }
  if (!monitor)
    return std::unexpected(monitor.error());
  if (isTarget(question.property))
    blockStepsToError(*network, **monitor);
  network->components.insert(network->components.begin(), {question.property, network->restrictToVisible(**monitor)});
  return network;
}

Task Checker::taskFor(const Question &question, decltype(Task::aim) aim, const Network *network) const {
  Certification certification = options.certify ? Certification::IfAffordable : Certification::None;
  if (auto *safety = std::get_if<SafetyAim>(&aim)) {
    safety->runDetail = runDetailFor(question);
    safety->reportsBoundHit = options.reviewsResults;
    safety->showsInvariant = options.reviewsResults && options.showsInvariants;
    if (options.certify && options.maxCertifiedTransitions == UINT64_MAX)
      certification = Certification::Required;
  }
  return {.aim = std::move(aim),
          .network = network,
          .question = &question,
          .lowering = &lowering,
          .jobs = options.jobs,
          .certification = certification};
}

//===----------------------------------------------------------------------===//
// Results
//===----------------------------------------------------------------------===//

std::string Checker::limitReason(const Task &task, const Finding &finding) const {
  std::string reason = lowering.theBudget().describe(finding.limit);
  const Question &question = *task.question;
  if (finding.limit == Budget::Limit::Cancelled || finding.engine != question.method.engine ||
      options.engines->isOnCluster)
    return reason;
  // A goal's `using` overrides --method, so the advice must mention whichever of the two chose the method.
  bool isNamedByGoal = question.goal && question.method.isEngineRequired;
  return reason +
         (isNamedByGoal ? ", the goal may need less without `using`" : optionAdvice(", --method=auto may need less"));
}

void Checker::recordEngine(Answer &result, const Finding &finding) const {
  result.answeredBy = finding.engine;
  bool readsNetworks = finding.engine && finding.engine->input == Engine::Input::Network;
  result.networkEngine = readsNetworks ? finding.engine->name.str() : "";
  // The engines that read only programs count as one method, which is named only if the user asked for it.
  if (finding.engine && finding.engine->input != Engine::Input::Programs)
    result.method = options.engines->reportedMethodName(*finding.engine);
  append_range(result.notes, finding.notes);
  if (result.verdict == Verdict::Unknown)
    result.engineProgress = finding.engineProgress;
  result.work = finding.cost.work;
}

void Checker::setCertified(Answer &result, std::optional<bool> certified) const {
  result.certified = certified;
  if (certified)
    return;
  const Budget &budget = lowering.theBudget();
  Budget::Limit limit = budget.exceeded();
  if (limit == Budget::Limit::None) {
    result.notes.push_back(std::string("not certified: too large for the independent check") +
                           (result.verdict == Verdict::Violated ? ", which has only replayed the run" : ""));
  } else if (result.verdict == Verdict::Holds) {
    markUnconfirmed(result, Verdict::Holds, "was not certified: " + budget.describe(limit));
  } else {
    result.notes.push_back("not certified: " + budget.describe(limit));
  }
}

void Checker::certifyAgainstSource(Answer &result, const Question &question) const {
  Activity activity("certifying");
  const Model &model = lowering.theModel();
  if (result.certified != true || (question.goal && !question.goal->mapping.empty()))
    return;
  switch (result.kind) {
  case CheckKind::Deadlock:
  case CheckKind::Safety:
  case CheckKind::Invariant:
  case CheckKind::Reachability:
  case CheckKind::Race:
    if (const SystemModel *data = model.findSystem(question.system))
      recordSourceCertification(result,
                                SourceCertifier(*data, question, lowering, options).certifyReachability(result));
    return;
  case CheckKind::Progress:
  case CheckKind::Ltl:
  case CheckKind::Stuck:
  case CheckKind::Repair:
    return; // These kinds were checked against the source when they were decided.
  default:
    result.trustsTranslation = model.hasData(question.system) || model.hasData(question.property);
  }
}

Answer Checker::makeSafetyAnswer(const Task &task, const Finding &whole, bool isDeadlock) const {
  const Finding &finding = whole.forDeadlockOrError(isDeadlock);
  const Network *searched = finding.searchedSystem.network ? finding.searchedSystem.network.get() : task.network;
  const Engine *named = task.question->method.engine;
  Answer result;
  if (const auto *search = std::get_if<SafetySearch>(&finding.result)) {
    const Network &network = *searched;
    ReplayOutcome fault = isDeadlock ? ReplayOutcome::Deadlock : ReplayOutcome::Error;
    result.statistics = search->statistics;
    result.hasStatistics = search->statistics.states != 0 || !named || !finding.needsShortening;
    if (const std::optional<SafetySearch::Finding> &found = isDeadlock ? search->deadlock : search->error) {
      result.verdict = Verdict::Violated;
      announceDeadlockOrError(*task.question, isDeadlock);
      result.counterexample = runOf(network, found->trace.steps, {}, task.safetyAim().runDetail);
      if (options.certify)
        result.certified = canReplayTo(network, found->trace, fault);
    } else if (!finding.reason.empty()) {
      result.reason = finding.reason;
      result.hasStatistics = false;
    } else if (search->limit != Budget::Limit::None) {
      result.reason = limitReason(task, finding);
    } else {
      result.verdict = Verdict::Holds;
      // If no component has ERROR, the search ends at the first deadlock, so its statistics belong to the deadlock
      // check.
      result.hasCountsOfOtherGoal =
          search->deadlock && none_of(network.components, [](const Component &c) { return c.lts->hasError(); });
      result.componentsInProof = finding.compositionalProof.components;
      result.assumptions = finding.compositionalProof.assumptions;
      if (options.certify)
        setCertified(result, finding.certificate ? finding.certificate(lowering.theBudget())
                                                 : certifyAbsence(network, fault, lowering.theBudget(),
                                                                  options.maxCertifiedTransitions));
    }
  } else {
    result = answerFrom(std::get<ProgramEvidence>(finding.result));
    if (finding.certificate)
      setCertified(result, finding.certificate(lowering.theBudget()));
  }
  result.kind = isDeadlock ? CheckKind::Deadlock : CheckKind::Safety;
  recordEngine(result, finding);
  result.work = whole.cost.work;
  result.isAboutPrograms = task.programs && !(finding.searchedSystem.network && finding.engine == named);
  if (task.programs && finding.engine != named && result.engine.empty())
    result.engine = finding.engine->displayName();
  if (task.programs && named && named->input == Engine::Input::Programs)
    result.method = named->name;
  StringRef property = task.question->property,
            culprit = result.counterexample ? result.counterexample->failingComponent : StringRef();
  if (property.empty())
    result.property = task.network && !culprit.empty() ? lowering.unitOf(*task.network, culprit) : culprit.str();
  else if (!culprit.empty() && culprit != property)
    result.reason = "the system itself reaches ERROR, in " + result.counterexample->displayNameOf(culprit.str());
  return result;
}

/// Returns the location of a goal. A question without a goal in the source gets that of its system's definition.
static SourcePlace sourceLocationOfGoal(SMRange goal, StringRef system, Lowering &lowering) {
  SourcePlace place{goal};
  for (const ast::Definition *definition : lowering.theModel().source.definitions)
    if (!place.range.isValid() && definition->name.name == system)
      place.range = definition->name.range;
  addSourceInfo(place, lowering);
  return place;
}

void Checker::addResult(const Question &question, Answer result) {
  result.system = question.system;
  result.source = sourceLocationOfGoal(question.range(), question.system, lowering);
  if (result.property.empty())
    result.property = question.property;
  if (question.goalKind == Goal::Kind::Repair)
    result.kind = CheckKind::Repair;
  if (Choice fair = question.semantics.fairness.value_or(Choice::Fair);
      result.kind == CheckKind::Ltl &&
      (fair == Choice::Weak || (question.goal && question.goal->fairness != Goal::Fairness::Default)))
    result.fairness = fair == Choice::Weak ? "weak" : fair == Choice::Fair ? "on" : "off";
  result.expectation = question.expectation;
  result.seconds = std::exchange(stopwatch, {}).seconds();
  if (result.kind == CheckKind::Safety && result.verdict == Verdict::Holds && question.property.empty())
    errorFreeSystems.insert(question.system);
  cacheDeadlock(result, lowering);
  addSourceInfo(result.runs(), lowering);
  results.push_back(std::move(result));
}

void Checker::addUnknown(const Question &question, CheckKind kind, StringRef property, std::string reason) {
  Answer result;
  result.kind = kind;
  result.property = property;
  result.reason = std::move(reason);
  if (question.method.isEngineRequired)
    result.method = options.engines->reportedMethodName(*question.method.engine);
  addResult(question, std::move(result));
}

void Checker::addLoweringLimitResult(const Question &question, const LoweringFailure &failure) {
  addLoweringLimitResult(question, kindOf(question), "", failure);
}

void Checker::addLoweringLimitResult(const Question &question, CheckKind kind, StringRef property,
                                     const LoweringFailure &failure) {
  if (!failure.isLimit())
    return;
  addUnknown(question, kind, property, failure.reason);
  results.back().hitLoweringLimit = true;
  if (failure.limit == Budget::Limit::Time || !failure.progressText.empty())
    results.back().engineProgress = {
        {"translation", failure.progressText.empty() ? "not finished" : failure.progressText}};
}

//===----------------------------------------------------------------------===//
// Questions
//===----------------------------------------------------------------------===//

bool Checker::rejectsGoals(StringRef system) {
  const Model &model = lowering.theModel();
  if (!options.reviewsResults || options.checksEachDefinition)
    return false;
  lowering.tolerateMissingControllers();
  std::vector<Question> questions;
  if (!system.empty())
    questions.emplace_back(options, system);
  else if (model.goals.empty())
    for (std::optional<DefinitionRef> target : defaultCheckTargets())
      questions.emplace_back(options, nameOfTarget(model, target));
  else
    for (const Goal &goal : model.goals)
      questions.emplace_back(options, goal);
  return resultReviewer->rejectsQuestions(questions, /*isWholeFile=*/system.empty());
}

void Checker::diagnose() {
  const Model &model = lowering.theModel();
  lowering.tolerateMissingControllers();
  for (const CompositeModel &composite : model.composites)
    if (composite.control != ControlKind::None)
      std::ignore = lowering.controlTask(composite);
  lowering.warnOfDeferred();
  if (!compileEverything())
    return;
  rejectsGoals();
  for (const Goal &goal : model.goals)
    if (Question question(options, goal); question.isAboutClosedSystem() && goalApplies(goal, lowering))
      resultReviewer->warnAboutUnansweredQuestion(question);
  if (model.goals.empty())
    reportUnusedInvariants(defaultCheckTargets());
  if (model.goals.empty())
    for (std::optional<DefinitionRef> target : defaultCheckTargets())
      resultReviewer->warnAboutUnansweredQuestion({options, nameOfTarget(model, target)});
}

std::vector<Answer> Checker::run(StringRef system, Listener listener) {
  const Model &model = lowering.theModel();
  outOfMemorySearches.clear();
  bool useGoals = !model.goals.empty() && system.empty() && !options.checksEachDefinition;
  std::vector<std::optional<DefinitionRef>> chosen;
  if (!useGoals)
    chosen = system.empty() ? defaultCheckTargets() : std::vector{model.findDefinition(system)};
  hasSingleDefaultTarget = system.empty() && chosen.size() == 1;
  lowering.tolerateMissingControllers();
  if (options.reviewsResults)
    compileEverything();
  if (!useGoals && system.empty())
    reportUnusedInvariants(chosen);
  if (rejectsGoals(system))
    return {};
  Agenda questions(*this, listener);
  SaveAndRestore running(agenda, &questions);
  SaveAndRestore detailed(runDetail, listener.runDetail);
  for (const Goal &goal : useGoals ? ArrayRef(model.goals) : ArrayRef<Goal>()) {
    Question question(options, goal);
    if (goalApplies(goal, lowering))
      questions.add(question, model.findDefinition(question.system));
  }
  for (std::optional<DefinitionRef> target : chosen)
    questions.add({options, nameOfTarget(model, target)}, target);
  std::vector<Answer> all = questions.answerAll();

  if (options.reviewsResults) {
    std::vector<Answer> controllers = checkControllers(!useGoals && system.empty(), system);
    for (Answer &controller : controllers)
      controller.source = sourceLocationOfGoal({}, controller.system, lowering);
    all.insert(all.begin(), controllers.begin(), controllers.end());
    lowering.warnOfDeferred();
  }
  if (all.empty() && !questions.hasSkippedQuestions() && !lowering.theDiagnostics().hasErrors()) {
    if (any_of(model.composites, std::mem_fn(&CompositeModel::hasVerdict)))
      lowering.theDiagnostics().error(SMRange(),
                                      "the model has only controllers; add a composition of one with its plant");
    else
      reportNothingToCheck(lowering.theDiagnostics());
  }
  return all;
}

std::vector<Answer> Checker::ask(const Question &question) {
  outOfMemorySearches.clear();
  lowering.tolerateMissingControllers();
  if (options.reviewsResults)
    compileEverything();
  return answerAllParts(question, lowering.theModel().findDefinition(question.system));
}

Answer Checker::placeholderFor(const Question &question) const {
  const ObserverModel *observer = lowering.theModel().findObserver(question.property);
  Answer outline;
  outline.kind = observer && observer->isInvariant ? CheckKind::Invariant : kindOf(question);
  outline.system = question.system;
  outline.source = sourceLocationOfGoal(question.range(), question.system, lowering);
  outline.property = question.property.substr(outline.kind == CheckKind::Contract ? ContractPrefix.size() : 0);
  return outline;
}

std::vector<Answer> Checker::answerAllParts(const Question &question, std::optional<DefinitionRef> definition) {
  if (question.goal && !goalApplies(*question.goal, lowering))
    return {};
  std::vector<Answer> all;
  if (!question.goal || !question.goal->isPart || question.expectation != Expectation::Violated) {
    all = answer(question, definition);
    if (!question.goalKind && !all.empty())
      for (StringRef property : defaultPropertiesOf(question.system, lowering))
        for (Answer &result : answer({options, question.system, Goal::Kind::Satisfies, property}, definition))
          all.emplace_back(std::move(result)).isDefaultProperty = true;
    return all;
  }
  // `check S expect violated;` is met if any of its parts is violated, so the goal's first part answers all of them.
  for (const Goal *part : lowering.theModel().goalsAbout(question.system)) {
    if (part->range.Start != question.goal->range.Start || question.goal->kind != Goal::Kind::ErrorFree ||
        !goalApplies(*part, lowering))
      continue;
    std::vector<Answer> own = answer(Question(options, *part), definition);
    if (any_of(own, [](const Answer &one) { return one.verdict == Verdict::Violated; }))
      return own;
    llvm::move(own, std::back_inserter(all));
  }
  if (any_of(all, [](const Answer &one) { return one.verdict == Verdict::Unknown; }))
    erase_if(all, [](const Answer &one) { return one.verdict == Verdict::Holds; });
  return all;
}

std::vector<Answer> Checker::answer(const Question &question, std::optional<DefinitionRef> definition) {
  Activity activity("checking", &lowering.theDiagnostics().sourceManager());
  if (question.isAboutClosedSystem() && rejectVariablesUsedAsActions(question, lowering))
    return {};
  if (refuseMisspeltMessages(question, lowering))
    return {};
  // Warn before the search, because the mistake that a warning names may be why the search exhausts the budget.
  if (options.reviewsResults && question.isAboutClosedSystem())
    resultReviewer->warnAboutSystem(question.system);
  stopwatch = {};
  checkQuestion(question, definition);
  if (onViolation && any_of(results, [](const Answer &result) { return result.verdict == Verdict::Violated; }))
    onViolation(results);
  for (Answer &result : results)
    certifyAgainstSource(result, question);
  if (options.reviewsResults) {
    Activity reviewing("reviewing the verdict");
    resultReviewer->run(results, question);
    addRemarksOnBound(question);
  }
  return std::exchange(results, {});
}

CheckKind Checker::kindOf(const Question &question) const {
  const Model &model = lowering.theModel();
  const AssertionModel *formula = model.findAssertion(question.property);
  switch (question.goalKind.value_or(Goal::Kind::DeadlockFree)) {
  case Goal::Kind::DeadlockFree:
    return CheckKind::Deadlock;
  case Goal::Kind::Refines:
    return CheckKind::Refinement;
  case Goal::Kind::Simulates:
    return CheckKind::Simulation;
  case Goal::Kind::Interface:
    return CheckKind::Interface;
  case Goal::Kind::Contract:
    return CheckKind::Contract;
  case Goal::Kind::Reaches:
    return CheckKind::Reachability;
  case Goal::Kind::ErrorFree:
    return CheckKind::Safety;
  case Goal::Kind::StuckFree:
    return CheckKind::Stuck;
  case Goal::Kind::RaceFree:
    return CheckKind::Race;
  case Goal::Kind::Satisfies:
  case Goal::Kind::Repair:
    break;
  }
  if (formula && !formula->property && !model.findProcess(question.property) && !model.findComposite(question.property))
    return CheckKind::Ltl;
  return model.findDefinition(question.property) || model.findObserver(question.property) ? CheckKind::Safety
                                                                                          : CheckKind::Progress;
}

/// Returns why a system cannot take part in a refinement or simulation check, or an empty string. These checks work on
/// transition systems, so they ignore accepting states.
static std::string whyNotComparable(const SystemModel &side, Lowering &lowering) {
  constexpr FeatureSet ComparableFeatures =
      FeaturesKeptByDecomposition | FeatureSet{Feature::Initially, Feature::Bound, Feature::Acceptance};
  std::string why = whyDeclined(featuresOf(side), ComparableFeatures);
  if (why.empty()) // Other components could change a buffer that this system peeks into.
    why = whyPeekedBufferIsAbsent(side, lowering.theModel());
  return why.empty() ? whyUnbounded(side, lowering) : why;
}

/// Returns the name of the only method for a kind of goal, or an empty string if several engines can answer it.
static StringRef onlyMethodFor(CheckKind kind) {
  if (kind == CheckKind::Refinement || kind == CheckKind::Simulation)
    return DirectMethod;
  if (kind == CheckKind::Contract)
    return ContractsMethod;
  return kind == CheckKind::Interface ? StringRef(ConstructMethod) : StringRef();
}

void Checker::dispatch(const Question &question, std::optional<DefinitionRef> definition) {
  CheckKind kind = kindOf(question);
  if (StringRef name = question.goal && question.goalKind != Goal::Kind::Repair ? question.goal->method.text : "";
      !name.empty()) {
    std::vector<StringRef> known = options.engines->methodNames();
    if (kind == CheckKind::Interface)
      known.insert(known.end(), {ConstructMethod, LearnMethod, MayMustMethod});
    if (!options.engines->findMethod(name) && !is_contained(known, name)) {
      addUnknown(question, kind, "", ("there is no method '" + name + "'" + suggestion(name, known)).str());
      results.back().method = name;
      return;
    }
  }
  if (StringRef own = onlyMethodFor(kind);
      !own.empty() && question.method.isEngineRequired && question.method.engine->name != own)
    return fallBackToAuto(
        question, definition,
        question.method.engine->refusalMessage(createStringError("this kind of goal has an algorithm of its own")));
  if (kind == CheckKind::Contract)
    return checkContract(question, definition);
  if (kind == CheckKind::Refinement && question.goal && !question.goal->mapping.empty())
    return checkRefinementMapping(question);
  if (kind == CheckKind::Stuck)
    return checkStuck(question, definition);
  if (kind == CheckKind::Race)
    return checkRaces(question, definition);
  if (kind == CheckKind::Refinement || kind == CheckKind::Simulation)
    for (StringRef side : {StringRef(question.system), StringRef(question.property)})
      if (const SystemModel *data = lowering.theModel().findSystem(side))
        if (std::string obstacle = whyNotComparable(*data, lowering); !obstacle.empty())
          return addUnknown(question, kind, "", std::move(obstacle));
  if (kind == CheckKind::Refinement)
    return checkRefines(question);
  if (kind == CheckKind::Simulation) {
    // As in `refines`, ignore silent steps and the actions outside the alphabet of the simulating system.
    if (std::optional<Answer> result = checkSimulation({lowering, question.property}, {lowering, question.system},
                                                       {/*weak=*/true, /*ignoreForeign=*/true}, options.certify)) {
      result->property = question.property;
      addResult(question, std::move(*result));
    }
    return;
  }
  const Engine *engine = question.method.engine;
  if (kind == CheckKind::Interface || (engine && engine->input == Engine::Input::Source))
    return checkWithSourceEngine(question, definition);
  if (!question.goalKind)
    return runDefaultChecks(question, definition);
  if (kind == CheckKind::Deadlock || kind == CheckKind::Safety || kind == CheckKind::Reachability)
    return checkSafetyGoal(question, definition);
  checkLivenessGoal(question, definition);
}

/// Reviews the answer about a safety formula that a compositional engine has decided without searching the whole
/// system.
static void reviewFormulaWithoutSearch(Answer &result, const Question &asked, Reviewer &review, Lowering &lowering) {
  Lowered<Network> network = lowering.networkNamed(asked.system);
  if (!network)
    return;
  const AssertionModel &assertion = *lowering.theModel().findAssertion(asked.property);
  LivenessSystem system(std::move(*network));
  FormulaOverValues over(*assertion.formula, system.network, nullptr, lowering);
  FormulaQuestion question{over.model, *over.formula, Choice::Fair, /*checksOnlyPrefixes=*/true, &system.threads};
  CheckedFormula checked{asked, assertion, system, question, &over, over.visibleLabels, /*hasConditions=*/false};
  review.warnOfAbsentLabels(checked);
  // The finding has no engine if the alphabet alone settles the formula.
  Finding finding = decideFormula(system.network, question, lowering.theBudget(), [&](const FormulaAim &) {
    return Finding{.result = AcceptanceSearch(), .engine = result.answeredBy};
  });
  review.reviewFormula(result, checked, finding);
}

void Checker::checkWithSourceEngine(const Question &question, std::optional<DefinitionRef> definition) {
  CheckKind kind = kindOf(question);
  const Engine *engine = kind == CheckKind::Interface ? nullptr : question.method.engine;
  Task task = taskFor(question, SafetyAim());
  task.engines = options.engines.get();
  Expected<Finding> finding = engine ? engine->runIfSupported(task, lowering.theBudget()) : decide(task, nullptr);
  if (finding.errorIsA<InternalError>())
    return addUnknown(question, kind, "", toString(finding.takeError()));
  if (finding.errorIsA<UnsuitableSystem>() && question.method.isEngineRequired) {
    lowering.theDiagnostics().error(question.range(), toString(finding.takeError()));
    return;
  }
  // If the engine declines one check of a combined goal `check S;`, fall back to `auto`. No engine with Input::Source
  // handles all of those checks.
  if (!finding && question.method.isEngineRequired && !(question.goal && question.goal->isPart))
    return addUnknown(question, kind, "", engine->refusalMessage(finding.takeError()));
  if (!finding)
    return fallBackToAuto(question, definition, engine->refusalMessage(finding.takeError()));
  if (const auto *failure = std::get_if<LoweringFailure>(&finding->result))
    return addLoweringLimitResult(question, *failure);
  auto *proof = std::get_if<AssumeGuaranteeEvidence>(&finding->result);
  Answer result =
      proof ? answerFrom(std::move(*proof), question.system, question.property)
            : answerFrom(std::get<InterfaceEvidence>(std::move(finding->result)), question.system, question.property);
  if (engine && engine->name == ContractsMethod)
    result.kind = kind;
  result.answeredBy = finding->engine;
  if (result.kind == CheckKind::Ltl && options.reviewsResults)
    reviewFormulaWithoutSearch(result, question, *resultReviewer, lowering);
  addResult(question, std::move(result));
}

void Checker::checkContract(Question question, std::optional<DefinitionRef> definition) {
  question.method = options.engines->findMethod(ContractsMethod).value_or(Method());
  if (question.method.engine)
    checkWithSourceEngine(question, definition);
  else
    addUnknown(question, CheckKind::Contract, "", "there is no engine for contracts");
  for (Answer &result : results) {
    result.kind = CheckKind::Contract;
    result.property = question.property.substr(ContractPrefix.size());
    const ContractReport *report = result.contracts();
    if (!report)
      continue;
    if (options.reviewsResults && !report->whyVacuous.empty())
      result.setVacuous(report->whyVacuous);
    // If the proof has just one premise, that premise is the contract itself. Report it like an ordinary search.
    if (report->premises.size() == 1 && !report->unmetAssumption) {
      result.statistics = report->premises.front().statistics;
      result.hasStatistics = result.verdict != Verdict::Unknown || result.statistics.depth > 0;
      result.method = report->premises.front().engine;
      result.evidence = {};
    }
  }
}

void Checker::fallBackToAuto(Question question, std::optional<DefinitionRef> definition, std::string why) {
  question.method = {};
  dispatch(question, definition);
  if (!results.empty())
    results.front().notes.push_back(std::move(why));
}

/// Sets SafetyAim::impliedByProperties if the task asks about ERROR or a property of the unmodified system. Does
/// nothing for internal checks whose results no user sees, such as the many within a repair.
static void setImpliedByProperties(Task &task, const CheckOptions &options) {
  const Question &question = *task.question;
  bool isPlain =
      !question.goalKind || question.goalKind == Goal::Kind::ErrorFree || question.goalKind == Goal::Kind::Satisfies;
  if (!isPlain || !options.reviewsResults || isTarget(question.property) || !isUnmodifiedLowering(*task.lowering))
    return;
  task.safetyAim().impliedByProperties.emplace();
  if (!question.property.empty())
    task.safetyAim().impliedByProperties->push_back(question.property);
}

void Checker::checkSafetyGoal(const Question &question, std::optional<DefinitionRef> definition) {
  bool isDeadlock = question.goalKind == Goal::Kind::DeadlockFree;
  Task task = taskFor(question, SafetyAim{!isDeadlock, isDeadlock});
  setImpliedByProperties(task, options);
  Lowered<ProgramSystem> programs = notLowered();
  Lowered<Network> network = notLowered();
  if (shouldUsePrograms(question, lowering))
    programs = lowerPrograms(question, lowering, /*defersInitialStates=*/true);
  else
    network = isDeadlock ? networkOf(definition) : networkWithProperty(question, definition);
  if (!network && !programs) {
    const LoweringFailure &failure = programs.error().isLimit() ? programs.error() : network.error();
    // If the components are too large for the method that the goal names, still answer the goal, with `auto`.
    if (question.goal && question.method.isEngineRequired && failure.hasTooManyStates())
      return fallBackToAuto(question, definition,
                            question.method.engine->refusalMessage(createStringError(failure.reason)));
    return addLoweringLimitResult(question, failure);
  }
  task.network = network ? &*network : nullptr;
  task.programs = programs ? &*programs : nullptr;
  setViolationCallback(task);
  Finding finding = programs ? decidePrograms(task, *programs, definition) : decide(task);
  if (std::holds_alternative<LoweringFailure>(finding.result))
    return;
  Answer result =
      programs ? makeAnswerForPrograms(task, finding, definition) : makeSafetyAnswer(task, finding, isDeadlock);
  if (question.method.isExplicitAuto && !isDeadlock && network && !network->priority &&
      network->components.size() > 2) {
    result.method = AutoMethod;
    result.engine = finding.engine->name;
  }
  addResult(question, std::move(result));
}

//===----------------------------------------------------------------------===//
// The default checks
//===----------------------------------------------------------------------===//

void Checker::runDefaultChecks(const Question &question, std::optional<DefinitionRef> definition) {
  const Model &model = lowering.theModel();
  auto reportEmpty = [&] {
    if (!definition)
      return reportNothingToCheck(lowering.theDiagnostics());
    SMRange where =
        definition->kind == DefinitionKind::Composite ? model.composites[definition->index].name.range : SMRange();
    lowering.theDiagnostics().error(where, "'" + question.system + "' is composed of nothing");
  };
  // The implicit composition DEFAULT omits library components that are never called, so it may be empty.
  if (const SystemModel *system = definition ? nullptr : model.findSystem(question.system);
      system && system->leaves.empty())
    return reportEmpty();
  if (shouldUsePrograms(question, lowering))
    return runDefaultChecksOnPrograms(question, definition);
  Lowered<Network> network = networkOf(definition);
  if (!network) {
    if (!network.error().isLimit())
      return;
    for (CheckKind kind : {CheckKind::Deadlock, CheckKind::Safety})
      addLoweringLimitResult(question, kind, "", network.error());
    return runDefaultLivenessChecks(question, notLowered(), {SafetySearch()}, network.error().reason);
  }
  if (network->components.empty())
    return reportEmpty();
  bool stopsAtFirst = lowering.language().ltsa;
  Task task = taskFor(question, SafetyAim{/*wantError=*/true, /*wantDeadlock=*/true, stopsAtFirst}, &*network);
  setImpliedByProperties(task, options);
  Finding finding = decide(task);
  for (bool isDeadlock : {true, false}) {
    Answer result = makeSafetyAnswer(task, finding, isDeadlock);
    if (stopsAtFirst && result.verdict == Verdict::Holds && finding.verdict() == Verdict::Violated) {
      result.verdict = Verdict::Unknown;
      result.certified.reset();
      result.reason = "the search ended at the first finding, as LTSA's does";
    }
    addResult(question, std::move(result));
    finding.notes.clear(); // Both results come from one search, so show its notes only once.
  }
  results.back().seconds = 0;
  if (model.hasData(question.system))
    return runDefaultLivenessWithData(question, definition, &finding);
  runDefaultLivenessChecks(question, LivenessSystem(*network), finding, "");
}

void Checker::runDefaultChecksOnPrograms(const Question &question, std::optional<DefinitionRef> definition) {
  const Model &model = lowering.theModel();
  Lowered<ProgramSystem> programs = lowerPrograms(question, lowering, /*defersInitialStates=*/true);
  if (!programs && !programs.error().isLimit())
    return;
  bool isUnsafe = false;
  for (bool isDeadlock : {false, true}) {
    if (!programs) {
      addLoweringLimitResult(question, isDeadlock ? CheckKind::Deadlock : CheckKind::Safety, "", programs.error());
      continue;
    }
    Task task = taskFor(question, SafetyAim{!isDeadlock, isDeadlock});
    setImpliedByProperties(task, options);
    task.programs = &*programs;
    setViolationCallback(task);
    task.maxStates = isUnsafe && usesProtocolFeatures(model, question.system) ? MaxStatesIfErrorReached : 0;
    addResult(question, makeAnswerForPrograms(task, decidePrograms(task, *programs, definition), definition));
    if (task.maxStates != 0 && results.back().verdict == Verdict::Unknown)
      results.back().reason = "not searched to the end, because the system can reach ERROR; see its safety";
    isUnsafe |= !isDeadlock && results.back().verdict == Verdict::Violated;
  }
  std::swap(results.front(), results.back());

  runDefaultLivenessWithData(question, definition);
}

} // namespace tenon
