//===- Workspace.cpp - The entry point for questions about a model --------===//

#include "tenon/Services/Workspace/Workspace.h"

#include "Expectations.h"
#include "SizeRepair.h"

#include "tenon/Check/Goals/ControlCheck.h"
#include "tenon/Engines/AssumeGuarantee/DataRule.h"
#include "tenon/Engines/Provers/Enabling.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Repair/Edits/SourceEdit.h"
#include "tenon/Repair/Selection/JoinedSource.h"
#include "tenon/Services/Workspace/EverySize.h"
#include "tenon/Support/Advice.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

Workspace::Workspace(WorkspaceOptions options, const Budget &budget, Frontend *parsed)
    : workspaceOptions(std::move(options)), budget(budget),
      ownedFrontend(parsed ? nullptr : std::make_unique<Frontend>()),
      activeFrontend(parsed ? *parsed : *ownedFrontend) {}
Workspace::~Workspace() = default;

/// Emits a remark for each `repair` goal whose `using` clause does not name a repair method. Repair methods have other
/// names than checking methods.
static void remarkOnRepairMethods(const Model &model, DiagnosticEngine &diagnostics) {
  for (const Goal &goal : model.goals)
    if (StringRef name = goal.method.text; goal.kind == Goal::Kind::Repair && !name.empty() && !findRepairMethod(name))
      diagnostics
          .remark(Warning::IgnoredConstruct, goal.method.range,
                  "'" + name + "' is no method of repair, so the default one is used")
          .note("the methods of repair are " + join(repairMethodNames(), ", "));
}

bool Workspace::analyze() {
  if (!activeFrontend.analyze(workspaceOptions.sema) || !validateEveryOption(*this))
    return false;
  remarkOnRepairMethods(model(), diagnostics());
  sharedLowering.emplace(model(), diagnostics(), budget, workspaceOptions.sema.language);
  sharedLowering->setMaxStates(workspaceOptions.maxStates);
  sharedLowering->setJobs(workspaceOptions.check.jobs);
  checker.emplace(*sharedLowering, workspaceOptions.check);
  return true;
}

StringRef Workspace::text() const {
  return activeFrontend.sourceManager().getMemoryBuffer(activeFrontend.files().back().bufferId)->getBuffer();
}

StringRef Workspace::path() const {
  return activeFrontend.sourceManager()
      .getMemoryBuffer(activeFrontend.sourceManager().getMainFileID())
      ->getBufferIdentifier();
}

std::vector<Answer> Workspace::ask(const Question &question) {
  if (std::optional<Sizes> sizes = requestedSizes(question, workspaceOptions.check))
    return askAtEverySize(*this, question, *sizes);
  std::vector<Answer> answers = checker->ask(question);
  for (Answer &answer : answers)
    markAsCheckedAtOneSize(answer, question, model());
  return answers;
}

std::vector<Answer> Workspace::check(StringRef system, Checker::Listener listener) {
  bool asksGoals = system.empty() && !workspaceOptions.check.checksEachDefinition;
  if (workspaceOptions.check.defaultSizes ||
      (asksGoals && any_of(model().goals, [](const Goal &goal) { return goal.every.has_value(); })))
    return checkAtEverySize(*this, *checker, system, listener);
  return checker->run(system, listener);
}

std::optional<Answer> Workspace::askWithAssumptions(const Question &question,
                                                    ArrayRef<const ComponentModel *> assumptions, VerifyOptions how) {
  how.jobs = workspaceOptions.check.jobs;
  how.certify = workspaceOptions.check.certify;
  std::optional<AssumeGuaranteeEvidence> found = verifyWithData(question, *sharedLowering, how, assumptions);
  if (!found)
    return std::nullopt;
  Answer answer = answerFrom(std::move(*found), question.system, question.property);
  markAsCheckedAtOneSize(answer, question, model());
  return answer;
}

std::optional<Answer> Workspace::findOrCheckInterface(const InterfaceQuestion &question, InterfaceOptions how,
                                                      const Lts *given) {
  Stopwatch watch;
  how.reading = workspaceOptions.check.semantics.constraintSemantics;
  how.certify = workspaceOptions.check.certify;
  std::optional<InterfaceEvidence> found =
      given ? checkInterface(*sharedLowering, question, *given, how) : findInterface(*sharedLowering, question, how);
  if (!found)
    return std::nullopt;
  Answer result = answerFrom(std::move(*found), question.componentName(model()), question.propertyName(model()));
  result.seconds = watch.seconds();
  return result;
}

std::optional<Answer> Workspace::synthesizeController(const CompositeModel &controller) {
  return checkControl(controller, *sharedLowering, workspaceOptions.check.jobs, /*maxWrittenStates=*/UINT64_MAX);
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

std::unique_ptr<Animation> animateWithSolver(ProgramSystem programs) {
  auto enabling = std::make_shared<EnablingConditions>(*programs.terms);
  return animate(std::move(programs), [enabling](const SystemStep &step) { return enabling->conditionOf(step); });
}

Lowered<std::unique_ptr<Animation>> Workspace::animate(StringRef system, const Run *run) {
  Lowered<std::unique_ptr<Animation>> animation = animateWithoutMonitors(system, run);
  if (animation)
    (*animation)->watch(watchersOf(system, *sharedLowering, workspaceOptions.check.semantics.constraintSemantics));
  return animation;
}

Lowered<std::unique_ptr<Animation>> Workspace::animateWithoutMonitors(StringRef system, const Run *run) {
  const SystemModel *data = model().findSystem(system);
  if (data && (run ? run->programs && (!run->network || !isShownByLabels(*data, *sharedLowering))
                   : !isShownByLabels(*data, *sharedLowering))) {
    Lowered<ProgramSystem> programs = lowerSystem(*data, *sharedLowering);
    if (!programs)
      return std::unexpected(programs.error());
    for (auto [number, program] : enumerate(programs->components))
      for (auto [location, local] : zip(program.locations, namesOfLocations(*programs, number, *data, *sharedLowering)))
        location.name = local;
    return animateWithSolver(std::move(*programs));
  }
  Lowered<Network> network = sharedLowering->networkNamed(system);
  if (!network)
    return std::unexpected(network.error());
  // With priority and a property that has silent steps, the run was found on the composed LTS, so animate that.
  if (ArrayRef<Component> own = run ? run->componentsOfSystem(*network) : ArrayRef<Component>();
      own.size() == 1 && own.front().name == system)
    network = singleComponentNetwork(own.front().lts);
  return tenon::animate(std::move(*network), &*sharedLowering);
}

//===----------------------------------------------------------------------===//
// Repairs
//===----------------------------------------------------------------------===//

RepairTask RepairTask::of(const Goal &goal) {
  RepairTask task{RepairQuestion::of(goal)};
  if (goal.kind == Goal::Kind::Repair) {
    task.question.component = goal.subject.text;
    task.method = findRepairMethod(goal.method.text);
  }
  return task;
}

RepairSettings Workspace::repairSettings(RepairSettings how) const {
  how.sema = workspaceOptions.sema;
  how.check = workspaceOptions.check;
  return how;
}

/// Maps a line of an edited `version` to its range in the original text. The range is invalid if only the version has
/// that line.
static SMRange rangeOfLineInOriginal(unsigned line, StringRef version, StringRef text) {
  StringRef rest = version;
  for (unsigned number = 1; number < line; ++number)
    rest = rest.split('\n').second;
  size_t start = version.size() - rest.size(), offset = start;
  for (const SourceEdit &edit : lineEdits(version, text)) {
    if (edit.offset + edit.length <= start)
      offset = offset + edit.text.size() - edit.length;
    else if (edit.offset <= start)
      return {};
  }
  StringRef found = text.substr(offset).split('\n').first.trim();
  if (line == 0 || found.empty())
    return {};
  return {SMLoc::getFromPointer(found.begin()), SMLoc::getFromPointer(found.end())};
}

/// Emits a remark that a repair is only a guess. It points to the first changed line, or else to the goal.
static void remarkOnGuess(const Workspace &workspace, const RepairQuestion &question,
                          const RepairReport::Alternative &guess, StringRef version) {
  SMRange place =
      rangeOfLineInOriginal(guess.changedLines.empty() ? 0 : guess.changedLines.front(), version, workspace.text());
  for (const Goal &goal : workspace.model().goals)
    if (!place.isValid() && question.hasSameGoal(RepairQuestion::of(goal)))
      place = goal.range;
  workspace.diagnostics()
      .remark(Warning::GuessedRepair, place,
              "the repair of " + question.system + " for " + question.goalText() + " is only a guess")
      .note("write `??` where you suspect the fault" + optionAdvice(", or leave guesses out with --no-guess"));
}

/// Appended to the reason if a goal marked `expect violated` holds. Repair never introduces a violation, but the user
/// should know that `tenon check` will fail.
constexpr const char *UnmetExpectationSuffix = ", although the goal says `expect violated`";

Expected<Answer> Workspace::repair(const RepairTask &task, const RepairSettings &how, StringRef version) {
  Stopwatch watch;
  RepairSettings all = repairSettings(how);
  all.method = task.method.value_or(RepairMethod::Best);
  bool isAsWritten = version.empty() || version == text() || version == JoinedSource(activeFrontend).text();
  all.followsEarlierRepair = !isAsWritten;
  StringRef faulty = version.empty() ? text() : version;
  std::optional<SizeRepair> sized = SizeRepair::createIfParameterized(*this, task.question, faulty);
  Expected<Answer> result = sized ? sized->repair(all) : repairSource(faulty, path(), task.question, all, budget);
  if (!result)
    return result;
  result->seconds = watch.seconds();
  if (result->repair()->source.empty() && result->verdict == Verdict::Holds && !result->vacuous) {
    if (!isAsWritten)
      result->reason = (result->sizeReport ? describeSizes(*result->sizeReport) + "; " : "") +
                       "nothing to repair after the other changes";
    else if (isExpectedToFail(model(), task.question))
      result->reason += UnmetExpectationSuffix;
  }
  if (ArrayRef found = result->repair()->alternatives; !found.empty() && found.front().kind == RepairKind::Guess)
    remarkOnGuess(*this, task.question, found.front(), faulty);
  review(task.question, *result, isAsWritten && result->repair()->source.empty() && !task.isDefaultCheck && !sized);
  return result;
}

Expected<MutationReport> Workspace::listMutationRepairs(const RepairTask &task, const RepairSettings &how,
                                                        const MutationSearchOptions &search) {
  if (std::optional<SizeRepair> sized = SizeRepair::createIfParameterized(*this, task.question, text()))
    return sized->mutate(repairSettings(how), search);
  Expected<MutationReport> report = reportMutations(text(), path(), task.question, repairSettings(how), search, budget);
  if (!report)
    return report;
  Answer asWritten;
  asWritten.kind = CheckKind::Repair;
  asWritten.system = task.question.system;
  asWritten.property = task.question.property;
  asWritten.verdict = Verdict::Holds;
  bool needsNone = report->verdict == Verdict::Holds && report->repairs.empty();
  if (needsNone && isExpectedToFail(model(), task.question))
    report->summary += UnmetExpectationSuffix;
  review(task.question, asWritten, needsNone && !task.isDefaultCheck);
  if (asWritten.meetsExpectation())
    return report;
  report->isVacuous = asWritten.vacuous;
  report->summary = asWritten.reason;
  if (!asWritten.vacuous)
    report->verdict = asWritten.verdict == Verdict::Unknown ? Verdict::Unknown : Verdict::Violated;
  return report;
}

void Workspace::review(const RepairQuestion &about, Answer &result, bool isAsWritten) {
  Goal::Kind aim = about.kind;
  if (aim == Goal::Kind::Contract) // A contract's definition is not a closed system.
    return;
  StringRef property = about.property;
  bool wantsVacuous = result.verdict == Verdict::Holds && expectsVacuous(model(), result.system, property);
  if (!isAsWritten || (aim != Goal::Kind::Satisfies && !wantsVacuous))
    return checker->reviewer().warnAboutSystem(result.system);
  Question asked = question(result.system, aim, property);
  for (const Goal *goal : model().goalsAbout(result.system, property))
    if (goal->fairness == about.fairness)
      asked.semantics = question(*goal).semantics;
  // Ask the checker about vacuity, since only it knows which actions a formula or a progress test observes.
  if (!wantsVacuous && result.verdict == Verdict::Holds &&
      (model().findAssertion(property) || !model().findProgressTests(property).empty())) {
    for (const Answer &answer : checker->ask(asked))
      if (answer.vacuous) {
        result.vacuous = true;
        result.reason = answer.reason;
      }
    return;
  }
  if (!wantsVacuous) {
    std::vector<Answer> results{result};
    checker->reviewer().run(results, asked);
    result = std::move(results.front());
    return;
  }
  result.expectation = Expectation::Vacuous;
  result.vacuous = any_of(checker->ask(asked), std::mem_fn(&Answer::vacuous));
  if (Budget::Limit limit = budget.exceeded(); !result.vacuous && limit != Budget::Limit::None) {
    result.verdict = Verdict::Unknown;
    result.reason = budget.describe(limit);
  } else if (!result.vacuous && result.kind == CheckKind::Repair) {
    result.reason = "no repair: it holds, but is expected to be vacuous";
  }
}

} // namespace tenon
