//===- Exercise.cpp - A reference, its goals and their points -------------===//

#include "Exercise.h"

#include "SavedFiles.h"

#include "tenon/Lower/Participants.h"
#include "tenon/Lower/SafetyMonitor.h"
#include "tenon/Lts/Relations.h"
#include "tenon/Repair/RepairSearch.h"
#include "tenon/Syntax/Tokens.h"

#include "llvm/ADT/StringExtras.h"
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
  if (word == "system" && !rest.empty() && system.empty()) {
    system = rest;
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

Error Exercise::loadJudge(const Budget &budget) {
  const ast::Definition *definition = written->definitionOf(system);
  if (!definition)
    return refuse(systemPlace,
                  "the exercise has to define its system in its own file, and name it: '// grade: system NAME'");
  StringRef old = spellingOf(definition->range);
  std::string text =
      applyEdits(written->text(), {{size_t(old.begin() - written->text().begin()), old.size(), system + " = STOP."}});
  // A menu has the actions evaluated. Another process takes the values of -D, which may have been for the system alone.
  if (!actions.empty())
    text += "\nmenu Counted_ = " + actions.str();
  for (const std::string &name : make_first_range(settings.sema.overrides))
    text += ("\nOverridden_" + Twine(name) + "(" + name + "=0) = STOP.").str();
  judge = std::make_unique<LoadedModel>(text, path, settings, budget);
  for (const PlacedDiagnostic &error : placed(judge->frontend().diagnosticEngine()))
    if (error.severity == "error") {
      if (error.begin.line > written->text().count('\n') - old.count('\n') + 1)
        return refuse(actionsPlace, "these are no actions, as '{a, b}' would be: " + error.message);
      return refuse(definition->name.range,
                    "goals see the actions of a submission, but not its parameters or variables: " + error.message);
    }
  users = Mentions(*judge).usersOf(system);
  return Error::success();
}

Error Exercise::chooseActions(const Lts &whole) {
  const LabelTable &labels = *settings.sema.labels;
  std::vector<LabelId> all = whole.alphabet().labels(),
                       named = actions.empty() ? all : judge->theModel().menus.back().labels;
  for (LabelId name : actions.empty() ? ArrayRef<LabelId>() : ArrayRef(named))
    if (none_of(all, [&](LabelId label) { return isLabelPrefix(labels.text(name), labels.text(label)); }))
      return refuse(actionsPlace, system + " has no action '" + labels.text(name) + "'");
  listed = LabelMatcher(settings.sema.labels, named);
  for (LabelId label : all)
    families.insert(familyOf(labels.text(label)));
  for (LabelId label : all)
    if (listed.matches(label))
      watched.insert(label);
    else
      families.erase(familyOf(labels.text(label)));
  reference = visiblePart(whole);
  return Error::success();
}

void Exercise::chooseGoals(Lowering &lowering) {
  const Model &model = judge->theModel();
  for (auto [number, goal] : enumerate(model.goals)) {
    if (goal.kind > Goal::Kind::Simulates ||
        !(users.contains(goal.subject.text) || users.contains(goal.property.text))) {
      if (goalPoints.contains(number))
        written->frontend().diagnosticEngine().error(written->theModel().goals[number].range,
                                                     "this goal has points, but is no check of " + system);
      continue;
    }
    goals.emplace_back(goal).method.clear();
    goals.back().range = written->theModel().goals[number].range;
    std::string name = goal.expectation == Goal::Expectation::Violated ? "not " : "";
    if (goal.subject.text != system)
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
    watched.insert(labels.begin(), labels.end());
    if (LabelMatcher own(model.labels, labels); doesAnyOf(lowering.ltsNamed(goal.subject.text), own))
      concerns[{goal.subject.text, goal.property.text}] = own;
  }
  criteria.push_back({"behavior", behaviorPoints});
}

Error Exercise::load(StringRef file, const Budget &budget) {
  Expected<std::string> text = readSavedText(path = file);
  if (!text)
    return text.takeError();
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
  const Model &model = written->theModel();
  if (system.empty() && !model.goals.empty())
    system = systemOf(model.goals.front());
  if (Error error = loadJudge(budget))
    return error;
  const ProcessModel *process = model.findProcess(system);
  const CompositeModel *composite = model.findComposite(system);
  isProperty = process ? process->modifiers.property : composite && composite->modifiers.property;
  Lowering lowering = unwatched(written->lowering());
  LtsRef whole = lowering.ltsNamed(system);
  if (whole)
    chooseGoals(lowering);
  if (lowering.theDiagnostics().hasErrors())
    return written->failure();
  if (!whole)
    return createStringError(make_error_code(std::errc::operation_canceled),
                             "the reference is undecided: " + lowering.describeLimit());
  if (Error error = chooseActions(*whole))
    return error;
  for (std::vector<Mark> marks = checkGoals(*whole, lowering); auto [goal, mark] : zip(goals, marks))
    if (!mark.holds())
      return refuse(goal.range, "the reference itself does not meet this goal; 'tenon check' tells why");
  return Error::success();
}

//===----------------------------------------------------------------------===//
// Judging
//===----------------------------------------------------------------------===//

Lowering Exercise::unwatched(Lowering &lowering) const {
  lowering.setMaxStates(options.maxStates);
  if (isProperty)
    return {lowering.theModel(), lowering.theDiagnostics(), lowering.theBudget(), settings.sema.language};
  return lowering.withoutProperties(lowering.theDiagnostics(), lowering.theBudget());
}

bool Exercise::counts(LabelId label) const {
  return listed.matches(label) || families.contains(familyOf(settings.sema.labels->text(label)));
}

Lts Exercise::visiblePart(const Lts &whole) const {
  std::vector<LabelId> counted = whole.alphabet().labels();
  erase_if(counted, [&](LabelId label) { return !counts(label); });
  return hidden(whole, {LabelMatcher(settings.sema.labels, counted), /*expose=*/true});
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

Mark Exercise::compare(const Lts &visible) const {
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

static std::vector<std::string> visibleActions(ArrayRef<Counterexample::Step> steps) {
  std::vector<std::string> actions;
  for (const Counterexample::Step &step : steps)
    if (step.action != "tau")
      actions.push_back(step.action);
  return actions;
}

/// The reasons of the checker are not passed on, because they quote the exercise.
Mark Exercise::checkGoal(const Goal &goal, const Lts &whole, Lowering &lowering) const {
  CheckOptions check;
  check.goal = goal;
  check.review = goal.expectation == Goal::Expectation::Vacuous;
  check.fair = options.fair;
  check.language = settings.sema.language;
  check.engine.method = SafetyMethod::Direct;
  std::vector<CheckResult> results = Checker(lowering, check).run();
  if (results.empty())
    return {"unknown"};
  auto result = find_if_not(results, std::mem_fn(&CheckResult::asWanted));
  // An ERROR violates every property, so it does not show that what is expected can happen.
  if (whole.hasError() && !reference.hasError() &&
      (goal.expectation == Goal::Expectation::Violated ||
       (result != results.end() && result->verdict == Verdict::Unknown)))
    return runToFailure(whole, /*isDeadlock=*/false);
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
  const std::optional<Counterexample> &run = result->counterexample;
  if (!run || !users.contains(goal.subject.text))
    return {"violated"};
  Mark mark{"violated", visibleActions(run->trace), visibleActions(run->cycle)};
  if (result->kind == CheckKind::Deadlock)
    mark.reason = "then it is stuck";
  else if (result->kind == CheckKind::Progress || !run->cycle.empty())
    mark.reason = mark.cycle.empty() ? "then nothing happens any more" : "";
  else
    mark.reason = run->culprit == system ? "then it is in ERROR" : "the last step is not allowed";
  return mark;
}

/// Without an action in its alphabet, a system would let the processes of the exercise do it alone.
static Lts withLabelsOf(const Lts &lts, const Lts &other) {
  LtsBuilder builder(lts.alphabet().table());
  builder.reserveStates(lts.stateCount());
  builder.copyMarks(lts);
  for (const Lts *one : {&lts, &other})
    for (LabelId label : one->alphabet().labels())
      builder.addLabel(label);
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &transition : lts.successors(state))
      builder.add(state, lts.alphabet().label(transition.action), transition.target);
  return builder.build(lts.name());
}

std::vector<Mark> Exercise::checkGoals(const Lts &whole, const Lowering &origin) {
  DiagnosticEngine unheard(judge->frontend().sourceManager());
  Budget unlimited;
  Lowering lowering(judge->theModel(), unheard, unlimited, settings.sema.language);
  lowering.reuse(judge->lowering(), users);
  lowering.substitute(system, withLabelsOf(whole, reference), origin);
  std::vector<Mark> marks;
  marks.reserve(criteria.size());
  for (const Goal &goal : goals)
    marks.push_back(checkGoal(goal, whole, lowering));
  return marks;
}

} // namespace tenon
