//===- Exercise.cpp - A reference, its goals and their points -------------===//

#include "Exercise.h"

#include "Assumptions.h"
#include "DriverChannels.h"
#include "GradedSteps.h"
#include "InnerGoals.h"
#include "KeptParts.h"
#include "SavedFiles.h"

#include "tenon/Check/Goals/Reviewer.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Lts/Failures.h"
#include "tenon/Core/Lts/Stops.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Repair/Selection/RepairSearch.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

static std::string labelShapeKeyOf(LabelPath label) {
  return dottedText(wordsOfPath(label)) + "/" + std::to_string(label.size());
}

//===----------------------------------------------------------------------===//
// Reading
//===----------------------------------------------------------------------===//

static bool readPoints(StringRef text, double &points) {
  constexpr double MaxPoints = 1e6;
  auto [number, unit] = getToken(text);
  return is_contained({"point", "points"}, unit.trim()) && to_float(number, points) && points >= 0 &&
         points <= MaxPoints;
}

void Exercise::readDirective(StringRef text, SMRange place) {
  DiagnosticEngine &diagnostics = writtenModel->frontend().diagnosticEngine();
  StringRef word = getToken(text).first, rest = getToken(text).second.trim();
  if (word == "system" && !rest.empty() && systems.empty()) {
    SmallVector<StringRef> names;
    SplitString(rest, names, ", \t");
    for (StringRef name : names)
      if (std::ranges::count(systems, name.str(), &GradedSystem::name) == 0)
        systems.emplace_back().name = name;
    systemDirectiveRange = place;
  } else if (word == "actions" && !rest.empty() && actionsDirectiveText.empty()) {
    actionsDirectiveText = rest;
    actionsDirectiveRange = place;
  } else if (word == "relation" && (rest == "weak" || rest == "failures" || rest == "trace")) {
    relation = rest == "weak" ? Relation::Weak : rest == "failures" ? Relation::Failures : Relation::Trace;
  } else if (rest.empty() && (word == "lenient" || word == "partial-credit" || word == "by-student")) {
    (word == "lenient" ? modes.lenient : word == "by-student" ? modes.byStudent : modes.partialCredit) = true;
  } else if (word == "handout" && !rest.empty()) {
    SmallString<128> file = sys::path::parent_path(path);
    sys::path::append(file, rest.trim('"'));
    exerciseFilePaths.push_back(realPathOf(file));
    if (Error error = readSavedText(file).moveInto(handouts[sys::path::filename(file)]))
      diagnostics.error(place, toString(std::move(error)));
  } else if (double points = 0; readPoints(text, points)) {
    StringRef before =
        writtenModel->text().take_front(place.Start.getPointer() - writtenModel->text().begin()).rtrim(" \t");
    ArrayRef<Goal> all = writtenModel->theModel().goals;
    const Goal *goal = find_if(all, [&](const Goal &one) { return one.range.End.getPointer() == before.end(); });
    if (goal == all.end())
      diagnostics.error(place, "points stand behind their goal, on its line");
    for (; goal != all.end() && goal->range.End.getPointer() == before.end(); ++goal)
      goalPoints[goal - all.begin()] = points;
  } else if (word != "behavior" || !readPoints(rest, behaviorPoints)) {
    diagnostics.error(place, "this is not understood, or was said before")
        .note("after 'grade:' comes 'system NAME', 'actions {a, b}', 'N points', 'behavior N points', 'relation weak', "
              "'relation failures', 'handout FILE', 'lenient', 'partial-credit' or 'by-student'");
  }
}

SemaOptions Exercise::optionsWithoutForcedSteps() const {
  SemaOptions plain = settings.sema;
  plain.spelledSteps.reset();
  return plain;
}

Error Exercise::errorAt(SMRange place, const Twine &message) {
  writtenModel->frontend().diagnosticEngine().error(place, message);
  return writtenModel->describeFailure();
}

std::pair<StringRef, StringRef> subjectAndPropertyOf(const Goal &goal) {
  if (goal.kind == Goal::Kind::Simulates)
    return {goal.property.text, goal.subject.text};
  return {goal.subject.text, goal.property.text};
}

static bool isCheckGoal(const Goal &goal) {
  return goal.kind != Goal::Kind::Interface && goal.kind != Goal::Kind::Repair && goal.kind != Goal::Kind::Contract;
}

static bool isCheckGoalAbout(const Goal &goal, const StringSet<> &names) {
  return isCheckGoal(goal) && (names.contains(goal.subject.text) || names.contains(goal.property.text));
}

/// Determines which systems are graded. A goal's subject is added unless the goal is already about a graded system. The
/// teacher's helper definitions are never added: parts of a graded system, specifications, and the test environment of
/// a system that `grade: system` names.
void Exercise::chooseGradedSystems() {
  const Model &model = writtenModel->theModel();
  auto subjectOf = [](const Goal &goal) {
    return isCheckGoal(goal) ? subjectAndPropertyOf(goal).first : systemOf(goal);
  };
  auto isAboutOwn = [&](const Goal &goal) {
    return !subjectOf(goal).empty() && writtenModel->definitionOf(subjectOf(goal));
  };
  if (auto first = find_if(model.goals, isAboutOwn); systems.empty())
    systems.emplace_back().name = first == model.goals.end() ? "" : subjectOf(*first);
  DefinitionGraph mentions(*writtenModel);
  StringSet<> covered, means;
  auto addTo = [](StringSet<> &all, const StringSet<> &more) { all.insert(more.keys().begin(), more.keys().end()); };
  auto cover = [&](StringRef system) {
    addTo(covered, mentions.dependentsOf(system));
    addTo(means, mentions.dependenciesOf(system));
  };
  for (const GradedSystem &system : systems)
    cover(system.name);
  for (const Goal &goal : model.goals) {
    addTo(means, mentions.dependenciesOf(subjectAndPropertyOf(goal).second));
    if (systemDirectiveRange.isValid() && isCheckGoalAbout(goal, covered))
      addTo(means, mentions.dependenciesOf(subjectAndPropertyOf(goal).first));
  }
  for (const Goal &goal : model.goals)
    if (StringRef name = subjectAndPropertyOf(goal).first; isCheckGoal(goal) && !isCheckGoalAbout(goal, covered) &&
                                                           !means.contains(name) && writtenModel->definitionOf(name))
      cover(systems.emplace_back().name = name);
  for (GradedSystem &system : systems) {
    system.isProperty = isDeclaredProperty(system.name, model);
    system.labels = model.labels;
    system.submittedName = system.gradedDefinition = system.name;
  }
}

/// Returns edits that replace each goal about variables or threads with a dummy goal, so that all goals keep their
/// indices in `placeholderModel`. Note that `check S;` expands to several goals with the same source range.
static std::vector<SourceEdit> editsReplacingStateGoals(const LoadedModel &exercise, const std::string &system) {
  const Model &model = exercise.theModel();
  StringRef text = exercise.text();
  auto isInner = [&](const Goal &goal) { return needsInternalState(goal, model); };
  std::vector<SourceEdit> edits;
  for (ArrayRef<Goal> rest = model.goals, parts; !rest.empty(); rest = rest.drop_front(parts.size())) {
    parts = rest.take_while([&](const Goal &goal) { return goal.range.Start == rest.front().range.Start; });
    StringRef old = spellingOf(parts.front().range);
    if (old.begin() < text.begin() || old.end() > text.end() || none_of(parts, isInner))
      continue;
    std::string goals;
    for (const Goal &goal : parts)
      goals += isInner(goal) ? "check errorfree " + system + ";" : sourceOfGoal(goal);
    edits.push_back({size_t(old.begin() - text.begin()), old.size(), goals});
  }
  return edits;
}

/// Returns the source of `placeholderModel`: the exercise with STOP in place of each graded system. It omits the
/// invariants, and the bounds and initial conditions that are not in `kept`.
std::string Exercise::placeholderSource(ArrayRef<const ast::Definition *> kept) const {
  std::vector<SourceEdit> blanks;
  for (const GradedSystem &system : systems) {
    StringRef old = spellingOf(writtenModel->definitionOf(system.name)->range);
    blanks.push_back({size_t(old.begin() - writtenModel->text().begin()), old.size(),
                      (system.isProperty ? "property " : "") + system.name + " = STOP. "});
  }
  for (const ast::Definition *definition : writtenModel->frontend().files().back().definitions) {
    StringRef old = spellingOf(definition->range);
    size_t offset = old.begin() - writtenModel->text().begin();
    if (isa<ast::InvariantDefinition, ast::RestrictionDefinition>(definition) && !is_contained(kept, definition))
      blanks.push_back({offset, old.size(), ""});
  }
  append_range(blanks, editsReplacingStateGoals(*writtenModel, mainSystem()));
  std::ranges::sort(blanks, {}, &SourceEdit::offset);
  return applyEdits(writtenModel->text(), blanks);
}

Error Exercise::loadPlaceholderModel(const Budget &budget) {
  for (const Goal &goal : writtenModel->theModel().goals)
    if (goal.isPart && goal.expectation == Goal::Expectation::Violated)
      return errorAt(goal.range, "this stands for several goals; write the one that should not hold");
  for (const Goal &goal : writtenModel->theModel().goals)
    if (goal.every)
      return errorAt(goal.range, "a submission is graded at one size, so leave `every` out");
  for (const GradedSystem &system : systems)
    if (!writtenModel->definitionOf(system.name))
      return errorAt(systemDirectiveRange,
                     "the exercise has to define its system in its own file, and name it: '// grade: system NAME'");
  std::string tail;
  // Wrap the set of the `grade: actions` directive in a menu, so that Sema evaluates it. Also declare each -D parameter
  // in a dummy process, since its only declaration may have been in a system that STOP has replaced.
  if (!actionsDirectiveText.empty())
    tail += "\nmenu Counted_ = " + actionsDirectiveText.str();
  for (const std::string &name : make_first_range(settings.sema.overrides))
    if (!isLower(name.front()))
      tail += ("\nOverridden_" + Twine(name) + "(" + name + "=0) = STOP.").str();
  std::vector<const ast::Definition *> kept;
  auto load = [&] {
    return std::make_unique<LoadedModel>(placeholderSource(kept) + tail, path, optionsWithoutForcedSteps(), budget);
  };
  placeholderModel = load();
  size_t lastLine = StringRef(placeholderSource(kept)).count('\n') + 1;
  for (const PlacedDiagnostic &error : toPlacedDiagnostic(placeholderModel->frontend().diagnosticEngine()))
    if (error.severity == PlacedDiagnostic::Error) {
      if (error.begin.line > lastLine)
        return errorAt(actionsDirectiveRange, "these are no actions, as '{a, b}' would be: " + error.message);
      return errorAt(writtenModel->definitionOf(mainSystem())->name.range,
                     "goals see the actions of a submission, but not its parameters or variables: " + error.message);
    }
  // Keep each `bound` and `initially` of an ungraded system, unless it also reads the variables of a graded one.
  for (const ast::Definition *restriction : ungradedRestrictions(*writtenModel, systems)) {
    kept.push_back(restriction);
    if (std::unique_ptr<LoadedModel> next = load(); next->isLoaded())
      placeholderModel = std::move(next);
    else
      kept.pop_back();
  }
  DefinitionGraph mentions(*placeholderModel);
  for (GradedSystem &system : systems) {
    system.dependentDefinitions = mentions.dependentsOf(system.name);
    dependentDefinitions.insert(system.dependentDefinitions.keys().begin(), system.dependentDefinitions.keys().end());
  }
  return rejectSharedVariables();
}

/// Returns the names of the shared variables and shared buffers that these processes and components use.
static std::set<StringRef> sharedNamesOf(ArrayRef<SystemLeaf> leaves) {
  std::set<StringRef> names;
  for (const SystemLeaf &leaf : leaves)
    if (leaf.component)
      for (const VariableModel &variable : leaf.component->shared)
        names.insert(StringRef(variable.name).split('.').first);
  return names;
}

/// Returns the name of a variable that a graded system shares with another part of `composition`, or an empty string.
static StringRef findVariableSharedWithGraded(const SystemModel &composition, ArrayRef<GradedSystem> systems,
                                              const Model &written) {
  StringSet<> used, usedByGraded;
  for (const SystemLeaf &leaf : composition.leaves) {
    bool isGraded = std::ranges::count(systems, leaf.definition, &GradedSystem::name) > 0;
    const SystemModel *graded = isGraded ? written.findSystem(leaf.definition) : nullptr;
    for (StringRef name : graded ? sharedNamesOf(graded->leaves) : sharedNamesOf(leaf)) {
      if (graded)
        usedByGraded.insert(name);
      if (!used.insert(name).second && usedByGraded.contains(name))
        return name;
    }
  }
  return {};
}

/// Fails if a graded system shares a variable with the rest of a goal's composition. `placeholderModel` connects
/// systems only by their actions, so it would lose the sharing.
Error Exercise::rejectSharedVariables() {
  const Model &model = placeholderModel->theModel();
  DiagnosticEngine unheard(placeholderModel->frontend().sourceManager());
  Evaluator evaluator(*model.labels, unheard, settings.sema.language);
  for (auto [goal, source] : zip(model.goals, writtenModel->theModel().goals))
    for (StringRef side : {goal.subject.text, goal.property.text}) {
      if (!isCheckGoal(goal) || !dependentDefinitions.contains(side) || !writtenModel->theModel().hasData(side))
        continue;
      if (std::optional<SystemModel> composition = flattenToProcesses(side, model, evaluator))
        if (StringRef name = findVariableSharedWithGraded(*composition, systems, writtenModel->theModel());
            !name.empty())
          return errorAt(source.range, "this goal sees only the actions of a submission, so the rest of " + side +
                                           " cannot share '" + name + "' with it");
    }
  return Error::success();
}

/// Sets a system's reference solution and its graded actions. The graded actions are the `named` ones, or all actions
/// if the system has none of those.
static void setReferenceAndActions(GradedSystem &system, const SystemVersion &version,
                                   const std::vector<LabelId> &named, ArrayRef<GradedStep> steps) {
  std::vector<LabelId> all = version.network.visibleAlphabet().labels();
  for (const GradedStep &step : steps)
    all.push_back(step.label);
  system.gradedActions = LabelMatcher(system.labels, named);
  if (none_of(all, [&](LabelId label) { return system.gradedActions.matches(label); }))
    system.gradedActions = LabelMatcher(system.labels, all);
  for (LabelId label : all)
    system.gradedLabelShapes.insert(labelShapeKeyOf(system.labels->path(label)));
  for (LabelId label : all)
    if (system.gradedActions.matches(label))
      system.gradedOrObservedLabels.insert(label);
    else
      system.gradedLabelShapes.erase(labelShapeKeyOf(system.labels->path(label)));
  system.reference = version;
  system.reference.gradedLabels = system.gradedSubsetOf(version.network.visibleAlphabet());
}

static std::vector<GradedChannel> visibleChannelsOf(const GradedSystem &system, Lowering &lowering) {
  if (!lowering.theModel().hasData(system.name))
    return {};
  std::map<LabelId, GradedChannel> channels;
  for (const Participant &who : participantsOf(system.name, lowering))
    for (const Participant::ParticipantAction &part : who.actions)
      if (part.isChannel && part.role == Participant::ParticipantAction::Role::Plain &&
          !system.labels->isTagged(part.labelInSystem)) {
        GradedChannel &channel = channels[part.labelInSystem];
        channel.label = part.labelInSystem;
        if (std::optional<uint32_t> number = lowering.theModel().findChannel(part.labelInDefinition)) {
          channel.model = &lowering.theModel().channels[*number];
          channel.isSentBySystem |= is_contained(who.leaf.component->writes, *number);
        }
      }
  for (const GradedStep &step : stepsOf(system.name, lowering))
    channels.erase(step.label);
  std::vector<GradedChannel> all;
  append_range(all, make_second_range(channels));
  return all;
}

/// Computes `version.gradedLts` if that is cheap. Compositional minimization does not preserve behavior beyond ERROR,
/// so it is used only if the reference solution cannot reach ERROR.
static void computeGradedLtsIfCheap(const GradedSystem &system, SystemVersion &version, bool isWeak,
                                    Lowering &lowering) {
  if (version.network.components.size() == 1)
    version.compose(tuning::MaxStatesToComposeInGrading, lowering);
  else if (system.reference.errorCheckResult.holds())
    version.minimize(isWeak, lowering.theBudget());
}

Error Exercise::chooseGradedActions(const SystemVersions &versions, Lowering &lowering) {
  const LabelTable &labels = *settings.sema.labels;
  std::vector<LabelId> all, named;
  if (!actionsDirectiveText.empty())
    named = placeholderModel->theModel().menus.back().labels;
  for (auto [system, version] : zip(systems, versions)) {
    append_range(all, version->network.visibleAlphabet().labels());
    std::vector<GradedStep> steps = stepsOf(system.name, lowering);
    setReferenceAndActions(system, *version, named, steps);
    for (const GradedStep &step : steps)
      if (step.hasArgumentsInLabels && !stepsWithNamedValues.contains(step.declaredName))
        system.stepsWithOptionalArguments.push_back(step.label);
    system.channels = visibleChannelsOf(system, lowering);
    computeGradedLtsIfCheap(system, system.reference, comparesBranching(), lowering);
  }
  for (LabelId name : named)
    if (none_of(all, [&](LabelId label) { return labels.covers(name, label); }))
      return errorAt(actionsDirectiveRange, (systems.size() > 1 ? "the exercise" : mainSystem()) + " has no action '" +
                                                labels.text(name) + "'");
  return Error::success();
}

void Exercise::reportUngradedGoal(size_t number) {
  const Goal &goal = writtenModel->theModel().goals[number];
  StringRef name = subjectAndPropertyOf(goal).first;
  std::string why = "only 'check' goals are graded";
  if (isCheckGoal(goal)) {
    why = "students are not asked to define " + name.str();
    if (writtenModel->definitionOf(name))
      why += formatv("; '// grade: system {0}, {1}' asks them",
                     join(map_range(systems, std::mem_fn(&GradedSystem::name)), ", "), name);
  }
  if (goalPoints.contains(number))
    writtenModel->frontend().diagnosticEngine().error(goal.range, "this goal has points, but " + why);
  notes.push_back(formatv("`{0}` is not graded: {1}", spellingOf(goal.range), why));
}

/// Returns true for a `refines` or `simulates` goal that needs the arguments of steps, if some labels in
/// `placeholderModel` omit them.
bool Exercise::needsOmittedStepArguments(const Goal &goal) const {
  if (goal.kind != Goal::Kind::Refines && goal.kind != Goal::Kind::Simulates)
    return false;
  bool hasArguments = false, hasPlainSteps = false;
  for (StringRef side : {goal.subject.text, goal.property.text}) {
    FeatureSet features = featuresOf(side, "", writtenModel->theModel());
    hasArguments |= features.contains(Feature::StepArguments) || features.contains(Feature::StepValues);
    for (const GradedStep &step : stepsOf(side, placeholderModel->lowering()))
      hasPlainSteps |= !step.hasArgumentsInLabels;
  }
  return hasArguments && hasPlainSteps;
}

void Exercise::chooseGradedGoals(Lowering &lowering) {
  const Model &model = placeholderModel->theModel();
  for (auto [number, source] : enumerate(writtenModel->theModel().goals)) {
    const Goal &goal = needsInternalState(source, writtenModel->theModel()) ? source : model.goals[number];
    if (!isCheckGoalAbout(goal, dependentDefinitions)) {
      reportUngradedGoal(number);
      continue;
    }
    goals.emplace_back(goal).range = source.range;
    std::string name = goal.expectation == Goal::Expectation::Violated ? "not " : "";
    if (goal.subject.text != mainSystem())
      name += goal.subject.text.str() + " ";
    name += RepairQuestion::of(goal).goalText();
    criteria.push_back({name, goalPoints.contains(number) ? goalPoints[number] : 1});
    std::vector<LabelId> labels;
    if (const AssertionModel *assertion = model.findAssertion(goal.property.text))
      collectLabels(model, *assertion->formula, labels);
    else if (LtsRef property = model.findDefinition(goal.property.text)
                                   ? placeholderModel->lowering().ltsNamed(goal.property.text).value_or(nullptr)
                                   : nullptr)
      labels = property->alphabet().labels();
    for (GradedSystem &system : systems)
      if (isCheckGoalAbout(goal, system.dependentDefinitions))
        system.gradedOrObservedLabels.insert(labels.begin(), labels.end());
    if (LabelMatcher own(model.labels, labels);
        goal.kind != Goal::Kind::Reaches &&
        canPerformAnyOf(*options.checkOptions.engines, goal.subject.text, lowering, own))
      actionsOfGoals[{goal.subject.text, goal.property.text}] = own;
  }
  criteria.push_back({"behavior", behaviorPoints});
}

static Error undecidedReferenceError(const Twine &reason) {
  return createStringError(make_error_code(std::errc::operation_canceled), "the reference is undecided: " + reason);
}

Error Exercise::checkReference(const SystemVersions &versions, Lowering &lowering) {
  std::vector<Mark> marks = checkGoals(versions, lowering, *writtenModel, writtenModel->text());
  if (Budget::Limit limit = lowering.theBudget().exceeded(); limit != Budget::Limit::None)
    return undecidedReferenceError(lowering.theBudget().describe(limit));
  for (const Goal &goal : goals)
    if (std::optional<Answer> answer = answerOf(RepairQuestion::of(goal), writtenModel->lowering(), settings);
        answer && answer->vacuous && goal.expectation != Goal::Expectation::Vacuous)
      lowering.theDiagnostics().error(goal.range, answer->reason);
  if (lowering.theDiagnostics().hasErrors())
    return writtenModel->describeFailure();
  for (auto [goal, mark] : zip(goals, marks))
    if (!mark.holds())
      return errorAt(goal.range, "the reference itself does not meet this goal; 'tenon check' tells why");
  return Error::success();
}

/// Loads the exercise and its `grade:` directives. The steps named in `steps` get labels that include their arguments,
/// as in `put[1]`.
Error Exercise::loadTextAndDirectives(StringRef text, const StringSet<> &steps, const Budget &budget) {
  settings.check = options.checkOptions;
  settings.sema = options.sema;
  settings.sema.labels = std::make_shared<LabelTable>();
  writtenModel = loadWithStepArguments(
      steps, settings.sema, [&] { return std::make_unique<LoadedModel>(text, path, settings.sema, budget); });
  if (!writtenModel->isLoaded())
    return writtenModel->describeFailure();
  const SourceMgr &sources = writtenModel->frontend().sourceManager();
  for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
    exerciseFilePaths.push_back(realPathOf(sources.getMemoryBuffer(id)->getBufferIdentifier()));
  for (const TextToken &token : tokenize(writtenModel->text()))
    if (token.kind == TextToken::Kind::Number)
      numberLiterals.insert(token.text);
  for (const ast::Comment &comment : writtenModel->frontend().files().back().comments)
    if (StringRef words = spellingOf(comment.range).trim("/* \t\n"); words.consume_front_insensitive("grade:"))
      readDirective(words, comment.range);
  chooseGradedSystems();
  return loadPlaceholderModel(budget);
}

/// Returns the names of the steps that are compared between a submission and the reference solution.
StringSet<> Exercise::comparedSteps() {
  StringSet<> words;
  LabelMatcher gradedActions;
  if (!actionsDirectiveText.empty())
    gradedActions = LabelMatcher(settings.sema.labels, placeholderModel->theModel().menus.back().labels);
  for (const GradedSystem &system : systems)
    for (const GradedStep &step : stepsOf(system.name, writtenModel->lowering()))
      if (actionsDirectiveText.empty() || gradedActions.matches(step.label))
        words.insert(step.declaredName);
  return words;
}

Error Exercise::load(StringRef file, const Budget &budget, bool comparesArguments) {
  Expected<std::string> text = readSavedText(path = file);
  if (!text)
    return text.takeError();
  // Load the exercise twice. Compared steps need labels with arguments, which must be requested before loading, but
  // only a loaded model shows which steps are compared.
  Exercise draft(options);
  draft.path = path;
  if (Error error = draft.loadTextAndDirectives(*text, {}, budget))
    return error;
  for (StringRef word : draft.writtenModel->theModel().source.spelledSteps.keys())
    stepsWithNamedValues.insert(word);
  if (Error error = loadTextAndDirectives(*text, comparesArguments ? draft.comparedSteps() : StringSet<>(), budget))
    return error;
  Lowering lowering = loweringWithoutProperties(writtenModel->lowering(), systems.front());
  Lowered<SystemVersions> versions = lowerSystems(lowering, systems.front());
  if (versions)
    chooseGradedGoals(lowering);
  if (lowering.theDiagnostics().hasErrors())
    return writtenModel->describeFailure();
  if (!versions)
    return undecidedReferenceError(versions.error().reason);
  if (Error error = chooseGradedActions(*versions, lowering))
    return error;
  if (Error error = checkReference(*versions, lowering))
    return error;
  for (GradedSystem &system : systems) {
    system.requiredConcurrentThreads = requiredThreadCount(system.name, lowering);
    for (const Diagnostic &refusal : reviewErrorsOf(system.name, lowering))
      system.referenceErrorNames.insert(refusal.name);
  }
  stepsLabeledWithArguments = namesWithLabelSuffixes(*settings.sema.labels);
  return Error::success();
}

//===----------------------------------------------------------------------===//
// Judging
//===----------------------------------------------------------------------===//

Lowering Exercise::loweringWithoutProperties(Lowering &lowering, const GradedSystem &system) const {
  lowering.setMaxStates(options.maxComponentStates);
  if (system.isProperty)
    return {lowering.theModel(), lowering.theDiagnostics(), lowering.theBudget(), settings.sema.language};
  return lowering.withoutProperties(lowering.theDiagnostics(), lowering.theBudget());
}

Lowered<SystemVersions> Exercise::lowerSystems(Lowering &lowering, const GradedSystem &system) const {
  SystemVersions versions;
  for (const GradedSystem &one : systems) {
    std::optional<SystemVersion> &version = versions.emplace_back();
    if (!lowering.theModel().findDefinition(one.gradedDefinition))
      continue;
    std::optional<Lowering> other;
    if (one.isProperty != system.isProperty)
      other.emplace(loweringWithoutProperties(lowering, one));
    Lowered<SystemVersion> lowered =
        SystemVersion::lower(*options.checkOptions.engines, one.gradedDefinition, other ? *other : lowering);
    if (!lowered)
      return std::unexpected(lowered.error());
    version = std::move(*lowered);
    version->gradedLabels = one.gradedSubsetOf(version->network.visibleAlphabet());
    for (const GradedStep &step : stepsOf(one.gradedDefinition, lowering))
      if (is_contained(one.reference.gradedLabels.labels(), step.label) &&
          !one.reference.hasLabelsWithArguments(step.label))
        version->ignoreArguments(step.label);
  }
  return versions;
}

bool GradedSystem::isGradedLabel(LabelId label) const {
  return gradedActions.matches(label) || gradedLabelShapes.contains(labelShapeKeyOf(labels->path(label)));
}

Alphabet GradedSystem::gradedSubsetOf(const Alphabet &all) const {
  std::vector<LabelId> counted = all.labels(), gradedLabels = counted;
  erase_if(counted, [&](LabelId label) { return !isGradedLabel(label); });
  LabelMatcher matcher(labels, counted);
  erase_if(gradedLabels, [&](LabelId label) { return !matcher.matches(label); });
  return {labels, gradedLabels};
}

GradedSystem GradedSystem::forComparisonWith(const SystemVersion &own) const {
  GradedSystem fitted = *this;
  for (LabelId step : stepsWithOptionalArguments)
    if (!own.hasLabelsWithArguments(step))
      fitted.reference.ignoreArguments(step);
  fitted.reference.dropIgnoredArguments();
  return fitted;
}

/// Compares the refusals of two LTSs. Both must have the same traces and no tau cycles, so that each has a stable state
/// after every trace.
static Mark compareRefusals(const Lts &own, const Lts &reference) {
  FailuresComparison found = cantFail(compareFailures(own, reference, Budget()));
  if (found.equivalent)
    return {Mark::Verdict::Holds};
  if (!found.refusalSet)
    return {Mark::Verdict::Violated, found.trace, {}, found.leftHas ? ExtraStepReason : MissingStepReason};
  std::string refused = "refuse {" + join(*found.refusalSet, ", ") + "}";
  return {Mark::Verdict::Violated,
          found.trace,
          {},
          found.leftHas ? "it can " + refused + ", which it should not" : "it should be able to " + refused,
          /*reasonDescribesFinalState=*/true};
}

Mark Exercise::compare(const Lts &visible, const Lts &reference) const {
  ComparisonResult runs = cantFail(compareLts(visible, reference, Equivalence::Trace, Budget()));
  if (!runs.equivalent && runs.endsInError)
    return {Mark::Verdict::Violated,
            runs.trace,
            {},
            runs.leftHas ? "it is in ERROR" : "this should lead to ERROR",
            /*reasonDescribesFinalState=*/runs.leftHas};
  if (!runs.equivalent)
    return {Mark::Verdict::Violated, runs.trace, {}, runs.leftHas ? ExtraStepReason : MissingStepReason};
  auto stuck = [&](const Lts &lts) {
    return findErrorOrDeadlockTrace(*options.checkOptions.engines, singleComponentNetwork(std::make_shared<Lts>(lts)),
                                    true, Budget());
  };
  // Collapse tau cycles, so that a system that loops forever on ungraded actions shows up as deadlocked.
  auto settled = [](const Lts &lts) { return cantFail(minimized(lts, Equivalence::Branching, Budget())); };
  if (visible.deadlockCount() > 0 && reference.deadlockCount() == 0 && settled(reference).deadlockCount() == 0)
    return stuck(visible);
  Lts own = settled(visible);
  if (own.deadlockCount() > 0 && settled(reference).deadlockCount() == 0)
    return {Mark::Verdict::Violated,
            stuck(own).trace,
            {},
            "it can go on for ever with ungraded actions, and never do a graded one again",
            /*reasonDescribesFinalState=*/true};
  if (relation == Relation::Failures)
    return compareRefusals(own, settled(reference));
  if (relation == Relation::Weak && !cantFail(compareLts(visible, reference, Equivalence::Weak, Budget())).equivalent)
    return {.verdict = Mark::Verdict::Violated,
            .reason = "the runs are right, but a choice is made too early or too late"};
  auto stops = [](const Lts &lts, StateId state) { return lts.successors(state).empty(); };
  auto rests = [&](const Lts &lts, StateId state) { return stops(lts, state) && lts.mayRest(state); };
  if (auto trace = cantFail(traceToNewStop(own, rests, settled(reference), stops, Budget())))
    return {Mark::Verdict::Violated,
            *trace,
            {},
            "it can end or stay idle, although it should go on",
            /*reasonDescribesFinalState=*/true};
  return {Mark::Verdict::Holds};
}

static Mark markForMissingSystem(const GradedSystem &system) {
  return {.verdict = Mark::Verdict::Violated, .reason = system.name + " is not defined"};
}

Mark Exercise::compare(const GradedSystem &system, SystemVersion &own, Lowering &lowering) const {
  SystemVersion reference = system.forComparisonWith(own).reference;
  if (own.network.components.size() > 1 && haveSameComponents(own.network, reference.network))
    return {Mark::Verdict::Holds};
  computeGradedLtsIfCheap(system, own, comparesBranching(), lowering);
  if (!own.gradedLts || !reference.gradedLts) {
    Mark mark =
        compareUncomposed(*options.checkOptions.engines, own, reference, comparesBranching(), lowering.theBudget());
    uint64_t maxStates = requiresReferenceBehavior() ? UINT64_MAX : tuning::MaxOptionalGradingStates;
    if (mark.verdict != Mark::Verdict::Unknown || !own.compose(maxStates, lowering) ||
        !reference.compose(maxStates, lowering))
      return mark;
  }
  return compare(*own.gradedLts, *reference.gradedLts);
}

Mark Exercise::compareAllWithReferences(SystemVersions &versions, Lowering &lowering) const {
  Mark result{Mark::Verdict::Holds};
  for (auto [system, version] : zip(systems, versions)) {
    if (!version)
      return markForMissingSystem(system);
    if (Mark mark = compare(system, *version, lowering); mark.verdict == Mark::Verdict::Unknown) {
      result = mark;
    } else if (!mark.holds()) {
      mark.reason += systems.size() > 1 ? " (" + system.name + ")" : "";
      return mark;
    }
  }
  return result;
}

static std::vector<std::string> visibleActions(ArrayRef<Run::Step> steps) {
  std::vector<std::string> actions;
  for (const Run::Step &step : steps)
    if (step.action != "tau")
      actions.push_back(step.action);
  return actions;
}

/// Returns true if the composition `name` may reach ERROR. Even if one of its parts can, the other parts may prevent
/// that.
static bool mayReachError(const EngineTable &engines, StringRef name, Lowering &lowering) {
  Lowered<Network> network = lowering.networkNamed(name);
  lowering.theDiagnostics().takeSince(0);
  return network && !findErrorOrDeadlockTrace(engines, *network, /*isDeadlock=*/false, lowering.theBudget()).holds();
}

/// Checks a goal, first by a bounded explicit-state search, which gives shortest counterexamples, and then by the
/// method that the goal names. It is no error if that method does not apply to the submission. `errs` is true if the
/// submission can reach ERROR.
std::vector<Answer> Exercise::runCheckerOnGoal(const Goal &goal, bool errs, Lowering &lowering, Budget &budget) const {
  CheckOptions check = options.checkOptions;
  check.reviewsResults = goal.expectation == Goal::Expectation::Vacuous;
  Question question(check, goal);
  Method named = {question.method.engine, question.method.isExplicitAuto};
  if (goal.mapping.empty())
    question.goal =
        nullptr; // Detach the goal, so that errors about its method or source range are not blamed on the student.
  std::vector<Answer> results;
  auto decides = [&](Method method, std::optional<uint64_t> maxStates) {
    question.method = method;
    budget.setMaxStates(maxStates);
    results = Checker(lowering, check).ask(question);
    budget.setMaxStates(std::nullopt);
    lowering.theDiagnostics().takeSince(0);
    return !results.empty() && !is_contained(map_range(results, std::mem_fn(&Answer::verdict)), Verdict::Unknown);
  };
  // Set no state limit if vacuity is checked, since that check would misread an exhausted limit as a reachable action.
  if (decides({&check.engines->direct()},
              check.reviewsResults
                  ? std::nullopt
                  : std::optional(errs ? tuning::MaxOptionalGradingStates : tuning::MaxStatesToComposeInGrading)))
    return results;
  // Stop if ERROR is reachable. The goal fails anyway, and only the explicit-state search above could find a different
  // violation.
  if (errs && goal.kind == Goal::Kind::Satisfies && mayReachError(*check.engines, goal.subject.text, lowering))
    return results;
  decides(named, {});
  return results;
}

/// Returns the result for one goal of the exercise. `asked` is the copy of `goal` in the model of `lowering`. The
/// checker's explanations are replaced with generic ones, because they would reveal the exercise's text to the student.
Mark Exercise::checkGoal(const Goal &goal, const Goal &asked, const SystemVersions &versions, Lowering &lowering,
                         Budget &budget) const {
  const Mark *erring = nullptr;
  for (auto [system, version] : zip(systems, versions)) {
    if (!isCheckGoalAbout(goal, system.dependentDefinitions))
      continue;
    if (!version)
      return markForMissingSystem(system);
    if (!version->errorCheckResult.holds() && system.reference.errorCheckResult.holds())
      erring = &version->errorCheckResult;
  }
  std::vector<Answer> results = runCheckerOnGoal(asked, erring != nullptr, lowering, budget);
  if (results.empty())
    return {Mark::Verdict::Unknown};
  auto result = find_if_not(results, std::mem_fn(&Answer::meetsExpectation));
  // ERROR violates every property, so it does not count as the violation that the goal expects.
  bool needsRun = goal.expectation == Goal::Expectation::Violated && goal.kind != Goal::Kind::Reaches;
  if (erring && (needsRun || (result != results.end() && result->verdict == Verdict::Unknown)))
    return *erring;
  if (result == results.end()) {
    // The checker may stop once a formula is satisfied, and so miss a later ERROR. Check for that separately.
    if (erring && goal.kind == Goal::Kind::Satisfies &&
        mayReachError(*options.checkOptions.engines, asked.subject.text, lowering))
      return *erring;
    auto own = actionsOfGoals.find({goal.subject.text, goal.property.text});
    if (own != actionsOfGoals.end() &&
        !canPerformAnyOf(*options.checkOptions.engines, asked.subject.text, lowering, own->second))
      return {.verdict = Mark::Verdict::Vacuous, .reason = "nothing happens that this goal is about"};
    return {Mark::Verdict::Holds};
  }
  if (result->verdict == Verdict::Unknown)
    return {Mark::Verdict::Unknown};
  if (result->verdict == Verdict::Holds && goal.expectation == Goal::Expectation::Vacuous)
    return {.verdict = Mark::Verdict::Violated, .reason = "what this goal is about should never happen"};
  std::optional<Run> run = result->counterexample;
  if (run && run->visibleLabels)
    run = runOfWord(*run->visibleLabels);
  if (!run && goal.kind == Goal::Kind::Reaches)
    return {.verdict = Mark::Verdict::Violated, .reason = "no run gets there"};
  if (!run || !dependentDefinitions.contains(goal.subject.text))
    return {Mark::Verdict::Violated};
  Mark mark{Mark::Verdict::Violated, visibleActions(run->trace), visibleActions(run->cycle)};
  bool isEndless = result->kind == CheckKind::Progress || !run->cycle.empty();
  if (result->kind == CheckKind::Deadlock)
    mark.setFinalStateReason("it is stuck");
  else if (result->kind == CheckKind::Stuck)
    mark.setFinalStateReason("a thread is stuck for ever");
  else if (result->kind == CheckKind::Race)
    mark.setFinalStateReason("two threads are in a data race");
  else if (result->kind == CheckKind::Reachability)
    mark.reason = "no run should get there";
  else if (run->condition)
    mark.setFinalStateReason("the invariant is broken");
  else if (result->kind == CheckKind::Invariant || goal.kind == Goal::Kind::ErrorFree)
    mark.setFinalStateReason("it is in ERROR");
  else if (isEndless && mark.cycle.empty())
    mark.setFinalStateReason("nothing happens any more");
  else if (!isEndless &&
           std::ranges::count(systems, StringRef(run->failingComponent).split('.').first, &GradedSystem::name) > 0)
    mark.setFinalStateReason("it is in ERROR");
  else if (!isEndless)
    mark.reason = "the last step is not allowed";
  return mark;
}

bool Exercise::hasInternalStateGoal(const GradedSystem &system) const {
  return any_of(goals, [&](Goal goal) {
    goal.fairness = Goal::Fairness::On; // Override the goal's fairness, so that a liveness goal does not count merely
                                        // because it assumes fair threads.
    return isCheckGoalAbout(goal, system.dependentDefinitions) && needsInternalState(goal, writtenModel->theModel());
  });
}

std::vector<Diagnostic> Exercise::reviewErrorsOf(StringRef system, Lowering &lowering) const {
  if (!lowering.theModel().hasData(system))
    return {};
  CheckOptions check = options.checkOptions;
  check.reviewsResults = true;
  size_t mark = lowering.theDiagnostics().all().size();
  Checker(lowering, check).reviewer().warnAboutSystem(system);
  std::vector<Diagnostic> found = lowering.theDiagnostics().takeSince(mark);
  erase_if(found, [](const Diagnostic &one) { return one.severity != Severity::Error; });
  return found;
}

void Exercise::reportModelErrors(const GradedSystem &system, Lowering &lowering) const {
  // Do not report an action without a partner, since the comparison with the reference covers the actions.
  for (const Diagnostic &refusal : reviewErrorsOf(system.submittedName, lowering))
    if (refusal.name != warningName(Warning::LoneAction) && !system.referenceErrorNames.contains(refusal.name) &&
        !writtenModel->text().contains(refusal.name))
      lowering.theDiagnostics().add(refusal);
}

static std::vector<LabelId> channelNamesOf(const GradedSystem &system) {
  std::vector<LabelId> names;
  append_range(names, map_range(system.channels, std::mem_fn(&GradedChannel::label)));
  return names;
}

/// Returns the labels that must be in a graded system's alphabet, because the exercise's processes could otherwise
/// perform them without it. With `meetsComponents`, the result also has the names of the system's channels, where `c`
/// covers every `c[i]`.
static std::vector<LabelId> requiredAlphabetOf(const GradedSystem &system, bool meetsComponents) {
  std::vector<LabelId> blocked = system.reference.gradedLabels.labels();
  if (meetsComponents)
    append_range(blocked, channelNamesOf(system));
  return blocked;
}

/// Returns the labels that a submitted system must block but lacks in its alphabet, as a comma-separated list in source
/// syntax. The candidates come from requiredAlphabetOf() and from `drivers`.
static std::string listMissingAlphabetLabels(const GradedSystem &system, const SystemVersion &version,
                                             bool meetsComponents, const DriverChannels &drivers) {
  Alphabet own = version.network.visibleAlphabet();
  std::vector<LabelId> names = channelNamesOf(system);
  LabelMatcher channels(system.labels, names);
  std::vector<std::string> lacking;
  for (LabelId label : requiredAlphabetOf(system, meetsComponents)) {
    auto isValue = [&](LabelId other) { return system.labels->covers(label, other); };
    bool isChannel = is_contained(names, label), goesWithChannel = meetsComponents && channels.matches(label);
    if (isChannel ? none_of(own.labels(), isValue)
                  : !goesWithChannel && !own.contains(label) && !system.labels->isTagged(label))
      lacking.push_back(sourceName(system.labels->path(label)));
  }
  for (LabelId label : drivers.messagesBlockedBy(system))
    lacking.push_back(sourceName(system.labels->path(label)));
  return join(lacking, ", ");
}

/// Returns the exercise's declarations of shared variables that no graded system uses and the submission does not
/// declare.
static std::vector<const ast::Definition *> exerciseOnlySharedVariables(const LoadedModel &exercise,
                                                                        ArrayRef<GradedSystem> systems,
                                                                        const LoadedModel &submission) {
  std::set<StringRef> taken;
  for (const GradedSystem &system : systems)
    if (const SystemModel *graded = exercise.theModel().findSystem(system.name))
      taken.merge(sharedNamesOf(graded->leaves));
  for (const ast::Definition *definition : submission.definitions())
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition))
      for (const ast::Declarator &item : shared->declaration.items)
        taken.insert(item.name.name);
  auto isTaken = [&](const ast::Declarator &item) { return taken.contains(item.name.name); };
  std::vector<const ast::Definition *> variables;
  for (const ast::Definition *definition : exercise.definitions())
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition);
        shared && none_of(shared->declaration.items, isTaken))
      variables.push_back(definition);
  return variables;
}

/// Loads the submission with `goal` appended as its last goal. Returns null if the goal does not compile there.
std::unique_ptr<LoadedModel> Exercise::submissionWithGoal(const Goal &goal, LoadedModel &loaded, StringRef text,
                                                          const Budget &budget,
                                                          const StringMap<std::string> &blocked) const {
  const SourceMgr &sources = loaded.frontend().sourceManager();
  StringRef file = sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier();
  // Try the goal with copies of the exercise's types first, and then with the submission's types. The latter are needed
  // if the goal passes a submission's variable to a function.
  std::vector<GoalAdaptation> fits{{false, {}, blocked}, {true, {}, blocked}};
  // Copy the shared variables of the exercise's test processes only as a fallback, because their names may clash with
  // names in the submission.
  std::vector<const ast::Definition *> variables = exerciseOnlySharedVariables(*writtenModel, systems, loaded);
  if (!variables.empty())
    for (bool usesSubmissionTypes : {false, true})
      fits.push_back({usesSubmissionTypes, variables, blocked});
  for (const GoalAdaptation &fit : fits) {
    std::string added = goalTextToAdd(goal, *writtenModel, systems, settings.sema, fit);
    StringSet<> hidden = builtinsShadowedBy(loaded, added, *writtenModel);
    auto overlay = [hidden, inner = loaded.frontend().overlay](StringRef name) {
      std::optional<std::string> included = inner ? inner(name) : std::nullopt;
      return included ? std::optional(withFunctionsRenamed(*included, hidden)) : std::nullopt;
    };
    auto joined = std::make_unique<LoadedModel>(withFunctionsRenamed(text, hidden) + added, file,
                                                optionsWithoutForcedSteps(), budget, overlay);
    if (joined->isLoaded())
      return joined;
  }
  return nullptr;
}

Mark Exercise::checkInSubmission(const Goal &goal, const SystemVersions &versions, LoadedModel &loaded, StringRef text,
                                 Budget &budget) const {
  StringMap<std::string> blocked;
  DriverChannels drivers(goal, systems, versions, placeholderModel->lowering());
  bool meetsComponents = placeholderModel->theModel().hasData(goal.subject.text);
  for (auto [system, version] : zip(systems, versions)) {
    if (!isCheckGoalAbout(goal, system.dependentDefinitions))
      continue;
    if (!version)
      return markForMissingSystem(system);
    if (system.name != goal.subject.text && !system.isProperty)
      if (std::string lacking =
              listMissingAlphabetLabels(system.forComparisonWith(*version), *version, meetsComponents, drivers);
          !lacking.empty())
        blocked[system.name] = std::move(lacking);
  }
  std::unique_ptr<LoadedModel> joined = submissionWithGoal(goal, loaded, text, budget, blocked);
  if (!joined)
    return {.verdict = Mark::Verdict::Violated,
            .reason = "it lacks a variable that this goal looks at, or a type or member that it names"};
  Lowering lowering = joined->lowering().withoutProperties(joined->frontend().diagnosticEngine(), budget);
  Goal asked = joined->theModel().goals.back();
  asked.fairness = goal.fairness;
  // Use the exercise's default fairness, even if the submission has no component.
  if (goal.kind == Goal::Kind::Satisfies &&
      Question(options.checkOptions, goal).fairnessIn(writtenModel->theModel()) == Choice::Weak)
    asked.fairness = Goal::Fairness::Weak;
  return checkGoal(goal, asked, versions, lowering, budget);
}

/// Returns true if a goal is checked under `fair on`, which would force a submission's `unfair` statements to run.
bool Exercise::forcesUnfairSteps(const Goal &goal, const Model &submission) const {
  if (goal.kind != Goal::Kind::Satisfies ||
      Question(options.checkOptions, goal).fairnessIn(writtenModel->theModel()) != Choice::Fair ||
      none_of(systems, [&](const GradedSystem &one) {
        return isCheckGoalAbout(goal, one.dependentDefinitions) && hasUnfairStatement(one.gradedDefinition, submission);
      }))
    return false;
  const Model &model = writtenModel->theModel();
  if (const AssertionModel *assertion = model.findAssertion(goal.property.text))
    return needsInternalState(goal, model) || !isSafety(model, *assertion->formula);
  return !model.findProgressTests(goal.property.text).empty();
}

/// Returns true if a formula or progress test could hold vacuously even though some of its actions occur. That is
/// possible only if the submission lacks one of the goal's actions, or if the goal ignores finite runs.
bool Exercise::mayBeVacuous(const Goal &goal, const SystemVersions &versions) const {
  if (goal.kind != Goal::Kind::Satisfies || goal.expectation == Goal::Expectation::Violated ||
      goal.expectation == Goal::Expectation::Vacuous)
    return false;
  const Model &model = writtenModel->theModel();
  std::vector<LabelId> lacking;
  if (const AssertionModel *assertion = model.findAssertion(goal.property.text)) {
    if (Question(options.checkOptions, goal).semantics.fairness == Choice::Arbitrary)
      return true;
    collectLabels(model, *assertion->formula, lacking);
  }
  for (const ProgressTest &test : model.progressTests)
    if (isInFamily(test.name, goal.property.text))
      append_range(lacking, test.condition);
  for (auto [system, version] : zip(systems, versions))
    if (version && system.name == goal.subject.text) {
      Alphabet own = version->network.visibleAlphabet();
      erase_if(lacking, [&](LabelId label) { return own.contains(label); });
    }
  return !lacking.empty();
}

/// Returns true if a goal holds vacuously. The goal is checked in the submission's own text, because `placeholderModel`
/// adds all graded actions to each system's alphabet, which hides missing ones.
bool Exercise::isVacuous(const Goal &goal, LoadedModel &loaded, StringRef text, Budget &budget) const {
  std::unique_ptr<LoadedModel> joined = submissionWithGoal(goal, loaded, text, budget, /*blocked=*/{});
  if (!joined)
    return false;
  Lowering lowering = joined->lowering().withoutProperties(joined->frontend().diagnosticEngine(), budget);
  CheckOptions check = options.checkOptions;
  check.reviewsResults = true;
  Question question(check, joined->theModel().goals.back());
  question.method = {};
  return any_of(Checker(lowering, check).ask(question),
                [](const Answer &answer) { return answer.verdict == Verdict::Holds && answer.vacuous; });
}

std::vector<Mark> Exercise::checkGoals(const SystemVersions &versions, const Lowering &origin, LoadedModel &loaded,
                                       StringRef text) {
  DiagnosticEngine unheard(placeholderModel->frontend().sourceManager());
  Budget budget;
  budget.inherit(origin.theBudget());
  std::vector<Mark> marks(goals.size());
  // Group the goals that can share a lowering. Such goals substitute the systems with the same options, and need no
  // DriverChannels.
  auto hasDriver = [&](StringRef side) {
    return dependentDefinitions.contains(side) && placeholderModel->theModel().hasData(side);
  };
  std::map<std::tuple<bool, bool, size_t>, std::vector<size_t>> byForm;
  std::vector<DriverChannels> connections;
  for (auto [number, goal] : enumerate(goals)) {
    bool mayShare = connections.emplace_back(goal, systems, versions, placeholderModel->lowering()).empty();
    byForm[{goal.kind != Goal::Kind::Satisfies, hasDriver(goal.subject.text) || hasDriver(goal.property.text),
            mayShare ? goals.size() : number}]
        .push_back(number);
  }
  for (const auto &[form, positions] : byForm) {
    auto [restMatters, meetsComponents, onlyGoal] = form;
    const DriverChannels &drivers = connections[positions.front()];
    Lowering lowering(placeholderModel->theModel(), unheard, budget, settings.sema.language);
    if (drivers.empty())
      lowering.reuse(placeholderModel->lowering(), dependentDefinitions);
    drivers.expandWholeChannels(lowering);
    for (auto [system, version] : zip(systems, versions))
      if (version) {
        std::vector<LabelId> blocked = requiredAlphabetOf(system, meetsComponents);
        append_range(blocked, drivers.messagesBlockedBy(system));
        lowering.substitute(system.name, version->network, std::move(blocked), origin.channelsOf(version->network.name),
                            restMatters);
      }
    for (size_t position : positions) {
      const Goal &goal = goals[position];
      // `fair on` would force the submission's `unfair` statements to run, so check under weak fairness instead. A goal
      // that holds then also holds under `fair on`. The converse fails, so goals with `expect violated` are excluded.
      if (goal.expectation != Goal::Expectation::Violated && forcesUnfairSteps(goal, origin.theModel())) {
        Goal weak = goal;
        weak.fairness = Goal::Fairness::Weak;
        marks[position] = checkInSubmission(weak, versions, loaded, text, budget);
      } else if (needsInternalState(goal, writtenModel->theModel()) || needsOmittedStepArguments(goal)) {
        marks[position] = checkInSubmission(goal, versions, loaded, text, budget);
      } else {
        marks[position] = checkGoal(goal, goal, versions, lowering, budget);
      }
    }
  }
  for (auto [goal, mark] : zip(goals, marks))
    if (mark.holds() && mayBeVacuous(goal, versions) && isVacuous(goal, loaded, text, budget))
      mark = {.verdict = Mark::Verdict::Vacuous,
              .reason = "it lacks the actions or the endless runs that this goal is about"};
  return marks;
}

} // namespace tenon
