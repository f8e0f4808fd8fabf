//===- Exercise.cpp - A reference, its goals and their points -------------===//

#include "Exercise.h"

#include "SavedFiles.h"

#include "tenon/Lower/Participants.h"
#include "tenon/Lower/SafetyMonitor.h"
#include "tenon/Lts/Relations.h"
#include "tenon/Repair/RepairSearch.h"
#include "tenon/Syntax/Tokens.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

static SmallVector<StringRef> wordsOfLabel(StringRef label) {
  SmallVector<StringRef> parts;
  label.split(parts, '.');
  erase_if(parts, [](StringRef part) { return all_of(part.ltrim('-'), isDigit); });
  return parts;
}

StringRef lastWordOf(StringRef label) {
  SmallVector<StringRef> words = wordsOfLabel(label);
  return words.empty() ? label : words.back();
}

static bool doesAnyOf(const LtsRef &lts, const LabelMatcher &actions) {
  return lts && any_of(labelsDoneBy(*lts, /*isProperty=*/false), [&](LabelId label) { return actions.matches(label); });
}

static std::string familyOf(StringRef label) {
  return join(wordsOfLabel(label), ".") + "/" + std::to_string(label.count('.'));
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
  DiagnosticEngine &diagnostics = written->frontend().diagnosticEngine();
  StringRef word = getToken(text).first, rest = getToken(text).second.trim();
  if (word == "system" && !rest.empty() && systems.empty()) {
    SmallVector<StringRef> names;
    SplitString(rest, names, ", \t");
    for (StringRef name : names)
      if (std::ranges::count(systems, name.str(), &GradedSystem::name) == 0)
        systems.emplace_back().name = name;
    systemPlace = place;
  } else if (word == "actions" && !rest.empty() && actions.empty()) {
    actions = rest;
    actionsPlace = place;
  } else if (word == "relation" && (rest == "weak" || rest == "trace")) {
    isWeak = rest == "weak";
  } else if (word == "handout" && !rest.empty()) {
    SmallString<128> file = sys::path::parent_path(path);
    sys::path::append(file, rest.trim('"'));
    files.push_back(realPathOf(file));
    if (Error error = readSavedText(file).moveInto(handouts[sys::path::filename(file)]))
      diagnostics.error(place, toString(std::move(error)));
  } else if (double points = 0; readPoints(text, points)) {
    StringRef before = written->text().take_front(place.Start.getPointer() - written->text().begin()).rtrim(" \t");
    ArrayRef<Goal> all = written->theModel().goals;
    const Goal *goal = find_if(all, [&](const Goal &one) { return one.range.End.getPointer() == before.end(); });
    if (goal == all.end())
      diagnostics.error(place, "points stand behind their goal, on its line");
    goalPoints[goal - all.begin()] = points;
  } else if (word != "behavior" || !readPoints(rest, behaviorPoints)) {
    diagnostics.error(place, "this is not understood, or was said before")
        .note("after 'grade:' comes 'system NAME', 'actions {a, b}', 'N points', 'behavior N points', 'relation weak' "
              "or 'handout FILE'");
  }
}

Error Exercise::refuse(SMRange place, const Twine &message) {
  written->frontend().diagnosticEngine().error(place, message);
  return written->failure();
}

/// Returns what a check examines, and what that is measured against.
static std::pair<StringRef, StringRef> sidesOf(const Goal &goal) {
  if (goal.kind == Goal::Kind::Simulates)
    return {goal.property.text, goal.subject.text};
  return {goal.subject.text, goal.property.text};
}

static bool isAbout(const Goal &goal, const StringSet<> &names) {
  return goal.kind <= Goal::Kind::Simulates &&
         (names.contains(goal.subject.text) || names.contains(goal.property.text));
}

/// A goal that is about none of the systems so far adds one. Students are not asked for the teacher's own means: the
/// parts of a system, a specification, or the surroundings in which a system that the exercise names is checked.
void Exercise::chooseSystems() {
  const Model &model = written->theModel();
  if (systems.empty())
    systems.emplace_back().name = model.goals.empty() ? "" : systemOf(model.goals.front());
  Mentions mentions(*written);
  StringSet<> covered, means;
  auto addTo = [](StringSet<> &all, const StringSet<> &more) { all.insert(more.keys().begin(), more.keys().end()); };
  auto cover = [&](StringRef system) {
    addTo(covered, mentions.usersOf(system));
    addTo(means, mentions.partsOf(system));
  };
  for (const GradedSystem &system : systems)
    cover(system.name);
  for (const Goal &goal : model.goals) {
    addTo(means, mentions.partsOf(sidesOf(goal).second));
    if (systemPlace.isValid() && isAbout(goal, covered))
      addTo(means, mentions.partsOf(sidesOf(goal).first));
  }
  for (const Goal &goal : model.goals)
    if (StringRef name = sidesOf(goal).first; goal.kind <= Goal::Kind::Simulates && !isAbout(goal, covered) &&
                                              !means.contains(name) && written->definitionOf(name))
      cover(systems.emplace_back().name = name);
  for (GradedSystem &system : systems) {
    const ProcessModel *process = model.findProcess(system.name);
    const CompositeModel *composite = model.findComposite(system.name);
    system.isProperty = process ? process->modifiers.property : composite && composite->modifiers.property;
    system.labels = model.labels;
  }
}

Error Exercise::loadJudge(const Budget &budget) {
  std::vector<SourceEdit> blanks;
  for (const GradedSystem &system : systems) {
    const ast::Definition *definition = written->definitionOf(system.name);
    if (!definition)
      return refuse(systemPlace,
                    "the exercise has to define its system in its own file, and name it: '// grade: system NAME'");
    StringRef old = spellingOf(definition->range);
    blanks.push_back({size_t(old.begin() - written->text().begin()), old.size(), system.name + " = STOP."});
  }
  std::string text = applyEdits(written->text(), blanks);
  size_t lastLine = StringRef(text).count('\n') + 1;
  // A menu has the actions evaluated. Another process takes the values of -D, which may have been for the system alone.
  if (!actions.empty())
    text += "\nmenu Counted_ = " + actions.str();
  for (const std::string &name : make_first_range(settings.sema.overrides))
    text += ("\nOverridden_" + Twine(name) + "(" + name + "=0) = STOP.").str();
  judge = std::make_unique<LoadedModel>(text, path, settings, budget);
  for (const PlacedDiagnostic &error : placed(judge->frontend().diagnosticEngine()))
    if (error.severity == "error") {
      if (error.begin.line > lastLine)
        return refuse(actionsPlace, "these are no actions, as '{a, b}' would be: " + error.message);
      return refuse(written->definitionOf(mainSystem())->name.range,
                    "goals see the actions of a submission, but not its parameters or variables: " + error.message);
    }
  Mentions mentions(*judge);
  for (GradedSystem &system : systems) {
    system.users = mentions.usersOf(system.name);
    users.insert(system.users.keys().begin(), system.users.keys().end());
  }
  return Error::success();
}

/// If the system has none of the named actions, all of its actions count.
static void takeReference(GradedSystem &system, const Lts &whole, const std::vector<LabelId> &named) {
  std::vector<LabelId> all = whole.alphabet().labels();
  system.listed = LabelMatcher(system.labels, named);
  if (none_of(all, [&](LabelId label) { return system.listed.matches(label); }))
    system.listed = LabelMatcher(system.labels, all);
  for (LabelId label : all)
    system.families.insert(familyOf(system.labels->text(label)));
  for (LabelId label : all)
    if (system.listed.matches(label))
      system.watched.insert(label);
    else
      system.families.erase(familyOf(system.labels->text(label)));
  system.reference = system.visiblePart(whole);
}

Error Exercise::chooseActions(ArrayRef<LtsRef> wholes) {
  const LabelTable &labels = *settings.sema.labels;
  std::vector<LabelId> all, named;
  if (!actions.empty())
    named = judge->theModel().menus.back().labels;
  for (auto [system, whole] : zip(systems, wholes)) {
    append_range(all, whole->alphabet().labels());
    takeReference(system, *whole, named);
  }
  for (LabelId name : named)
    if (none_of(all, [&](LabelId label) { return isLabelPrefix(labels.text(name), labels.text(label)); }))
      return refuse(actionsPlace, (systems.size() > 1 ? "the exercise" : mainSystem()) + " has no action '" +
                                      labels.text(name) + "'");
  return Error::success();
}

void Exercise::leaveUngraded(size_t number) {
  const Goal &goal = written->theModel().goals[number];
  StringRef name = sidesOf(goal).first;
  std::string why = "only 'check' goals are graded";
  if (goal.kind <= Goal::Kind::Simulates) {
    why = "students are not asked to define " + name.str();
    if (written->definitionOf(name))
      why += formatv("; '// grade: system {0}, {1}' asks them",
                     join(map_range(systems, std::mem_fn(&GradedSystem::name)), ", "), name);
  }
  if (goalPoints.contains(number))
    written->frontend().diagnosticEngine().error(goal.range, "this goal has points, but " + why);
  notes.push_back(formatv("`{0}` is not graded: {1}", spellingOf(goal.range), why));
}

void Exercise::chooseGoals(Lowering &lowering) {
  const Model &model = judge->theModel();
  for (auto [number, goal] : enumerate(model.goals)) {
    if (!isAbout(goal, users)) {
      leaveUngraded(number);
      continue;
    }
    goals.emplace_back(goal).method = {};
    goals.back().range = written->theModel().goals[number].range;
    std::string name = goal.expectation == Goal::Expectation::Violated ? "not " : "";
    if (goal.subject.text != mainSystem())
      name += goal.subject.text.str() + " ";
    RepairQuestion question{goal.subject.text.str(), "", goal.property.text.str(), goal.kind};
    name += question.aim();
    if (std::optional<CheckResult> answer = answerOf(question, written->lowering(), settings);
        answer && answer->vacuous && goal.expectation != Goal::Expectation::Vacuous)
      lowering.theDiagnostics().error(goals.back().range, answer->reason);
    criteria.push_back({name, goalPoints.contains(number) ? goalPoints[number] : 1});
    std::vector<LabelId> labels;
    if (const AssertionModel *assertion = model.findAssertion(goal.property.text))
      collectLabels(model, *assertion->formula, labels);
    else if (LtsRef property =
                 model.findDefinition(goal.property.text) ? judge->lowering().ltsNamed(goal.property.text) : nullptr)
      labels = property->alphabet().labels();
    for (GradedSystem &system : systems)
      if (isAbout(goal, system.users))
        system.watched.insert(labels.begin(), labels.end());
    if (LabelMatcher own(model.labels, labels); doesAnyOf(lowering.ltsNamed(goal.subject.text), own))
      concerns[{goal.subject.text, goal.property.text}] = own;
  }
  criteria.push_back({"behavior", behaviorPoints});
}

Error Exercise::load(StringRef file, const Budget &budget) {
  Expected<std::string> text = readSavedText(path = file);
  if (!text)
    return text.takeError();
  settings.check = options.check;
  settings.sema = options.sema;
  settings.sema.labels = std::make_shared<LabelTable>();
  written = std::make_unique<LoadedModel>(*text, file, settings, budget);
  if (!written->isGood())
    return written->failure();
  const SourceMgr &sources = written->frontend().sourceManager();
  for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
    files.push_back(realPathOf(sources.getMemoryBuffer(id)->getBufferIdentifier()));
  for (const TextToken &token : tokenize(written->text()))
    if (token.kind == TextToken::Kind::Number)
      numbers.insert(token.text);
  for (const ast::Comment &comment : written->frontend().files().back().comments)
    if (StringRef words = spellingOf(comment.range).trim("/* \t\n"); words.consume_front_insensitive("grade:"))
      readDirective(words, comment.range);
  chooseSystems();
  if (Error error = loadJudge(budget))
    return error;
  Lowering lowering = unwatched(written->lowering(), systems.front());
  std::vector<LtsRef> wholes = composeSystems(lowering, systems.front());
  if (!wholes.empty())
    chooseGoals(lowering);
  if (lowering.theDiagnostics().hasErrors())
    return written->failure();
  if (wholes.empty())
    return createStringError(make_error_code(std::errc::operation_canceled),
                             "the reference is undecided: " + lowering.describeLimit());
  if (Error error = chooseActions(wholes))
    return error;
  for (std::vector<Mark> marks = checkGoals(wholes, lowering); auto [goal, mark] : zip(goals, marks))
    if (!mark.holds())
      return refuse(goal.range, "the reference itself does not meet this goal; 'tenon check' tells why");
  return Error::success();
}

//===----------------------------------------------------------------------===//
// Judging
//===----------------------------------------------------------------------===//

Lowering Exercise::unwatched(Lowering &lowering, const GradedSystem &system) const {
  lowering.setMaxStates(options.maxStates);
  if (system.isProperty)
    return {lowering.theModel(), lowering.theDiagnostics(), lowering.theBudget(), settings.sema.language};
  return lowering.withoutProperties(lowering.theDiagnostics(), lowering.theBudget());
}

std::vector<LtsRef> Exercise::composeSystems(Lowering &lowering, const GradedSystem &system) const {
  std::vector<LtsRef> wholes;
  for (const GradedSystem &one : systems) {
    LtsRef &whole = wholes.emplace_back();
    if (!lowering.theModel().findDefinition(one.name))
      continue;
    if (one.isProperty == system.isProperty) {
      whole = lowering.ltsNamed(one.name);
    } else {
      Lowering other = unwatched(lowering, one);
      whole = other.ltsNamed(one.name);
      lowering.setLimit(other.limit());
    }
    if (!whole)
      return {};
  }
  return wholes;
}

bool GradedSystem::counts(LabelId label) const {
  return listed.matches(label) || families.contains(familyOf(labels->text(label)));
}

Lts GradedSystem::visiblePart(const Lts &whole) const {
  std::vector<LabelId> counted = whole.alphabet().labels();
  erase_if(counted, [&](LabelId label) { return !counts(label); });
  return hidden(whole, {LabelMatcher(labels, counted), /*expose=*/true});
}

/// A shortest run to a deadlock or to ERROR, of a system that has one.
static Mark runToFailure(const Lts &lts, bool isDeadlock) {
  Network network{lts.name(), lts.alphabet().table(), {{lts.name(), std::make_shared<const Lts>(lts)}}, {}, {}};
  SafetySearch search = searchSafety(network, {.wantError = !isDeadlock, .wantDeadlock = isDeadlock}, Budget());
  Mark mark{.verdict = "violated", .reason = isDeadlock ? "then it is stuck" : "then it is in ERROR"};
  if (const auto &finding = isDeadlock ? search.deadlock : search.error)
    for (const Step &step : finding->trace.steps)
      if (step.label != LabelTable::Tau)
        mark.trace.push_back(network.table->text(step.label).str());
  return mark;
}

Mark Exercise::compare(const Lts &visible, const Lts &reference) const {
  ComparisonResult runs = cantFail(compareLts(visible, reference, Equivalence::Trace, Budget()));
  if (!runs.equivalent && runs.endsInError)
    return {"violated", runs.trace, {}, runs.leftHas ? "then it is in ERROR" : "this should lead to ERROR"};
  if (!runs.equivalent)
    return {"violated",
            runs.trace,
            {},
            runs.leftHas ? "the last step should not be possible" : "the last step should be possible"};
  if (visible.deadlockCount() > 0 && reference.deadlockCount() == 0)
    return runToFailure(visible, /*isDeadlock=*/true);
  // Without its silent cycles, a system is stuck where it only goes on with actions that do not count.
  auto settled = [](const Lts &lts) { return cantFail(minimized(lts, Equivalence::Branching, Budget())); };
  if (Lts own = settled(visible); own.deadlockCount() > 0 && settled(reference).deadlockCount() == 0)
    return runToFailure(own, /*isDeadlock=*/true);
  if (isWeak && !cantFail(compareLts(visible, reference, Equivalence::Weak, Budget())).equivalent)
    return {.verdict = "violated", .reason = "the runs are right, but a choice is made too early or too late"};
  return {"holds"};
}

static Mark markOfMissing(const GradedSystem &system) {
  return {.verdict = "violated", .reason = system.name + " is not defined"};
}

Mark Exercise::compareAll(ArrayRef<LtsRef> wholes) const {
  for (auto [system, whole] : zip(systems, wholes)) {
    if (!whole)
      return markOfMissing(system);
    if (Mark mark = compare(system.visiblePart(*whole), system.reference); !mark.holds()) {
      mark.reason += systems.size() > 1 ? " (" + system.name + ")" : "";
      return mark;
    }
  }
  return {"holds"};
}

static std::vector<std::string> visibleActions(ArrayRef<Run::Step> steps) {
  std::vector<std::string> actions;
  for (const Run::Step &step : steps)
    if (step.action != "tau")
      actions.push_back(step.action);
  return actions;
}

/// The reasons of the checker are not passed on, because they quote the exercise.
Mark Exercise::checkGoal(const Goal &goal, ArrayRef<LtsRef> wholes, Lowering &lowering) const {
  LtsRef erring;
  for (auto [system, whole] : zip(systems, wholes)) {
    if (!isAbout(goal, system.users))
      continue;
    if (!whole)
      return markOfMissing(system);
    if (whole->hasError() && !system.reference.hasError())
      erring = whole;
  }
  CheckOptions check = options.check;
  check.review = goal.expectation == Goal::Expectation::Vacuous;
  std::vector<CheckResult> results = Checker(lowering, check).ask({check, goal});
  if (results.empty())
    return {"unknown"};
  auto result = find_if_not(results, std::mem_fn(&CheckResult::asWanted));
  // An ERROR violates every property, so it does not show that what is expected can happen.
  if (erring && (goal.expectation == Goal::Expectation::Violated ||
                 (result != results.end() && result->verdict == Verdict::Unknown)))
    return runToFailure(*erring, /*isDeadlock=*/false);
  if (result == results.end()) {
    auto own = concerns.find({goal.subject.text, goal.property.text});
    if (own != concerns.end() && !doesAnyOf(lowering.ltsNamed(goal.subject.text), own->second))
      return {.verdict = "vacuous", .reason = "nothing happens that this goal is about"};
    return {"holds"};
  }
  if (result->verdict == Verdict::Unknown)
    return {"unknown"};
  if (result->verdict == Verdict::Holds && goal.expectation == Goal::Expectation::Vacuous)
    return {.verdict = "violated", .reason = "what this goal is about should never happen"};
  const std::optional<Run> &run = result->counterexample;
  if (!run || !users.contains(goal.subject.text))
    return {"violated"};
  Mark mark{"violated", visibleActions(run->trace), visibleActions(run->cycle)};
  if (result->kind == CheckKind::Deadlock)
    mark.reason = "then it is stuck";
  else if (result->kind == CheckKind::Progress || !run->cycle.empty())
    mark.reason = mark.cycle.empty() ? "then nothing happens any more" : "";
  else
    mark.reason = std::ranges::count(systems, run->culprit, &GradedSystem::name) > 0 ? "then it is in ERROR"
                                                                                     : "the last step is not allowed";
  return mark;
}

/// Without an action in its alphabet, a system would let the processes of the exercise do it alone.
static Lts withLabelsOf(const Lts &lts, const Lts &other) {
  LtsBuilder builder(lts.alphabet().table());
  builder.copy(lts);
  builder.copyMarks(lts);
  for (LabelId label : other.alphabet().labels())
    builder.addLabel(label);
  return builder.build(lts.name());
}

std::vector<Mark> Exercise::checkGoals(ArrayRef<LtsRef> wholes, const Lowering &origin) {
  DiagnosticEngine unheard(judge->frontend().sourceManager());
  Budget unlimited;
  Lowering lowering(judge->theModel(), unheard, unlimited, settings.sema.language);
  lowering.reuse(judge->lowering(), users);
  for (auto [system, whole] : zip(systems, wholes))
    if (whole)
      lowering.substitute(system.name, withLabelsOf(*whole, system.reference), origin);
  std::vector<Mark> marks;
  marks.reserve(criteria.size());
  for (const Goal &goal : goals)
    marks.push_back(checkGoal(goal, wholes, lowering));
  return marks;
}

} // namespace tenon
