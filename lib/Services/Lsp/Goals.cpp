//===- Goals.cpp - Checks and repairs -------------------------------------===//

#include "FaultMarks.h"
#include "FileNames.h"

#include "tenon/C/Check/ProgramCheck.h"
#include "tenon/C/Repair/RepairReport.h"
#include "tenon/C/Sync/SyncRepair.h"
#include "tenon/Repair/Edits/SourceEdit.h"
#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Repair/Selection/RepairSearch.h"
#include "tenon/Services/Report/MutationOutput.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Services/View/ModelPage.h"
#include "tenon/Services/Workspace/EverySize.h"
#include "tenon/Services/Workspace/TryFix.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Host/Worker.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::lsp {

static void sendProgressToServer(json::Object message) {
  Worker::report(formatv("{0}", json::Value(std::move(message))).str());
}

/// Applies the server's limits to a budget, and makes it report progress to the editor up to four times a second.
static void configureBudget(Budget &budget, const ServerOptions &options) {
  budget.onProgress = [watch = Stopwatch()](const SearchProgress &progress) mutable {
    if (watch.seconds() < 0.25)
      return;
    watch = {};
    std::string count = formatv("{0:N} state{1}", progress.states, progress.states == 1 ? "" : "s");
    sendProgressToServer(
        json::Object{{"message", progress.text.empty() ? count : toValidUtf8(join(split(progress.text, '\n'), "; "))}});
  };
  budget.setTimeout(options.checkTimeoutSeconds);
  budget.setMaxMemory(options.maxMemory);
  budget.setMaxStates(options.maxSearchStates);
}

static std::string reportOf(const Snapshot &snapshot, const Answer &result) {
  std::string text;
  raw_string_ostream os(text);
  writeText(FileReport{snapshot.document.path, {result}}, {.hasSummary = false}, 0, os);
  return StringRef(text).rtrim('\n').str();
}

//===----------------------------------------------------------------------===//
// Checks
//===----------------------------------------------------------------------===//

static std::string titleOf(const Answer &result) {
  std::string title = (result.verdict == Verdict::Unknown ? "? " : result.meetsExpectation() ? "✓ " : "✗ ");
  title += result.verdictText();
  if (result.sizeReport && result.verdict != Verdict::Unknown)
    title += " " + describeSizes(*result.sizeReport);
  if (result.vacuous)
    return title + (result.meetsExpectation() ? ", as expected" : ": nothing was checked");
  if (result.verdict == Verdict::Holds && result.expectation == Expectation::Vacuous)
    return title + ", but expected: vacuous";
  if (result.verdict == Verdict::Violated && result.expectation == Expectation::Violated)
    title += ", as expected";
  else if (result.verdict == Verdict::Holds && result.expectation == Expectation::Violated)
    title += ", but expected: violated";
  if (const std::optional<Run> &run = result.counterexample; run && run->trace.empty() && !run->cycle.empty())
    title += " in a cycle of " + countWithNoun(run->cycle.size(), "step");
  else if (run)
    title += " after " + countWithNoun(run->trace.size(), "step");
  return title;
}

static std::optional<GoalNumber> definitionAt(const ParsedText &parsed, SMRange range) {
  ArrayRef<const ast::Definition *> definitions = parsed.definitions();
  const auto *found = partition_point(definitions, [&](const ast::Definition *definition) {
    return std::less()(definition->range.Start.getPointer(), range.Start.getPointer());
  });
  if (found == definitions.end() || (*found)->range.Start != range.Start)
    return std::nullopt;
  return found - definitions.begin();
}

/// Returns where a goal's verdict is shown. For a goal of an included file, that is the `include` line.
static GoalLocation locationOfGoal(const ParsedText &parsed, SMRange range) {
  if (const ast::IncludeDefinition *include = parsed.isMain(range.Start) ? nullptr : parsed.includeOf(range.Start))
    return {std::nullopt, include->file.range};
  return {definitionAt(parsed, range), range};
}

/// Returns where the editor shows the verdict of a check that no goal asked for: at the definition of its system.
static GoalLocation locationOfDefaultCheck(const ParsedText &parsed, const Answer &result) {
  ArrayRef<const ast::Definition *> definitions = parsed.definitions();
  for (bool wantsComposite : {true, false})
    for (size_t i = 0; i < definitions.size(); ++i)
      if (definitions[i]->name.name == result.system && isa<ast::CompositeDefinition>(definitions[i]) == wantsComposite)
        return {i, definitions[i]->name.range};
  // The implicit composition of all processes has no definition, so use the last one in the file.
  return {std::nullopt, definitions.empty() ? SMRange() : definitions.back()->range};
}

static json::Object resultJson(const Snapshot &snapshot, const Answer &result, const GoalLocation &place) {
  std::string text = reportOf(snapshot, result), title = titleOf(result);
  json::Object entry{{"goal", goalJson(place.goal)},
                     {"range", snapshot.locator.range(place.range)},
                     {"kind", checkKindName(result.kind)},
                     {"system", toValidUtf8(result.system)},
                     {"property", toValidUtf8(result.property)},
                     {"verdict", verdictName(result.verdict)},
                     {"wanted", result.meetsExpectation()},
                     {"title", title},
                     {"text", toValidUtf8(text)}};
  if (result.counterexample) {
    json::Array trace;
    for (const Run::Step &step : result.counterexample->trace)
      trace.push_back(toValidUtf8(step.textWithReads()));
    entry["trace"] = std::move(trace);
  }
  if (snapshot.parsed.model && propertyNamesFailedComponent(result, *snapshot.parsed.model->model()))
    entry["namesCulprit"] = true;
  if (result.vacuous)
    entry["vacuous"] = true;
  if (std::vector<FaultMark> marks = marksOf(snapshot, result, place, text); !marks.empty()) {
    entry["diagnostic"] = json::Object(marks.front().diagnostic);
    entry["marks"] = json::Array(marks);
  }
  return entry;
}

static json::Object checkProgram(const Snapshot &snapshot, const Budget &budget) {
  json::Array results;
  if (const seq::Program *program = snapshot.parsed.readProgram(budget)) {
    seq::ProgramAnswers found = checkGoals(*program, snapshot.parsed.diagnostics().sourceManager(), {}, budget);
    if (!snapshot.parsed.reader->builtInFrontendIfChosen() && !snapshot.parsed.reader->isClangByDefault())
      found.answers.back().notes.push_back(snapshot.parsed.reader->readerChoiceNote());
    const seq::Function &entry = program->functions[program->entry];
    SMRange where = entry.name == "main" && snapshot.parsed.isMain(entry.range.Start) ? entry.range : SMRange();
    for (const Answer &result : found.answers)
      results.push_back(resultJson(snapshot, result, {std::nullopt, where}));
  }
  return json::Object{{"results", std::move(results)}};
}

/// Returns a diagnostic for unreachable code. Editors dim a hint with the tag "unnecessary", and do not list it as a
/// problem.
static json::Object unreachableCodeHint(const Snapshot &snapshot, SMRange range) {
  constexpr int Hint = 4, Unnecessary = 1;
  return json::Object{{"range", snapshot.locator.range(range)},
                      {"severity", Hint},
                      {"tags", json::Array{Unnecessary}},
                      {"source", "tenon coverage"},
                      {"message", "this never runs in the systems that were checked"}};
}

static json::Value pageOf(const Snapshot &snapshot, Workspace &workspace, ArrayRef<Answer> answers,
                          json::Array &hints) {
  ModelPageOptions options;
  // The page is rebuilt after each edit, so it omits the expensive parts. Repairs have their own editor command.
  options.maxDrawnStates = 200;
  options.maxComponentTransitions = 100'000;
  options.withRepairs = false;
  std::optional<Page> page = modelPage(workspace, snapshot.document.path, answers, options);
  if (!page)
    return nullptr;
  for (SMRange range : page->neverRun)
    if (snapshot.parsed.isMain(range.Start))
      hints.push_back(unreachableCodeHint(snapshot, range));
  std::string data;
  raw_string_ostream os(data);
  writeWithDiagnostics(page->data, toPlacedDiagnostic(workspace.diagnostics()), os);
  return data;
}

bool hasHoles(const Snapshot &snapshot) {
  return snapshot.parsed.model && tenon::hasHoles(*snapshot.parsed.model);
}

static json::Object checkModel(const Snapshot &snapshot, std::optional<GoalNumber> wanted, bool withPage,
                               const Budget &budget, json::Array &hints) {
  std::unique_ptr<Workspace> workspace = snapshot.open(budget);
  if (!workspace) {
    json::Object none{{"results", json::Array()}};
    if (hasHoles(snapshot))
      none["holes"] = true;
    return none;
  }
  json::Array results;
  auto hear = [&](const tenon::Question &question, ArrayRef<Answer> answers) {
    for (const Answer &answer : answers) {
      results.push_back(resultJson(snapshot, answer,
                                   question.goal ? locationOfGoal(snapshot.parsed, question.range())
                                                 : locationOfDefaultCheck(snapshot.parsed, answer)));
      if (withPage)
        sendProgressToServer(json::Object{{"result", results.back()}});
    }
  };
  if (wanted && isa<ast::GoalDefinition>(snapshot.parsed.definitions()[*wanted])) {
    for (const Goal &goal : workspace->rejectsGoals() ? ArrayRef<Goal>() : ArrayRef(workspace->model().goals))
      if (definitionAt(snapshot.parsed, goal.range) == wanted)
        hear(workspace->question(goal), workspace->ask(workspace->question(goal)));
    return json::Object{{"results", std::move(results)}};
  }
  std::vector<Answer> answers =
      workspace->check(wanted ? snapshot.parsed.definitions()[*wanted]->name.name : "", {hear, {}, {}});
  for (const Answer &controller : reverse(ArrayRef(answers).drop_back(results.size())))
    results.insert(results.begin(),
                   resultJson(snapshot, controller, locationOfDefaultCheck(snapshot.parsed, controller)));
  json::Object all{{"results", std::move(results)}};
  if (withPage)
    all["page"] = pageOf(snapshot, *workspace, answers, hints);
  return all;
}

json::Value checkTask(const Snapshot &snapshot, std::optional<GoalNumber> wanted, bool withPage) {
  Budget budget;
  configureBudget(budget, snapshot.options);
  json::Array hints;
  json::Object answer =
      snapshot.parsed.isC() ? checkProgram(snapshot, budget) : checkModel(snapshot, wanted, withPage, budget, hints);
  if (withPage)
    answer.try_emplace("page", nullptr);
  json::Array diagnostics = diagnosticsOf(snapshot);
  append_range(diagnostics, hints);
  answer["diagnostics"] = std::move(diagnostics);
  return answer;
}

//===----------------------------------------------------------------------===//
// Repairs
//===----------------------------------------------------------------------===//

/// The most repairs that the editor offers from the mutation method, and from other methods. A user would not read
/// more.
static constexpr size_t MaxFixes = 5, MaxShownAlternatives = 3;

json::Array editsBetween(const Snapshot &snapshot, StringRef after) {
  json::Array edits;
  for (const SourceEdit &edit : lineEdits(snapshot.parsed.text(), after))
    edits.push_back(json::Object{{"range", snapshot.locator.range(edit.offset, edit.offset + edit.length)},
                                 {"newText", toValidUtf8(edit.text)}});
  return edits;
}

static json::Object repairFailureJson(const Twine &message) {
  return json::Object{{"title", "? no repair"},
                      {"verdict", verdictName(Verdict::Unknown)},
                      {"text", toValidUtf8(message.str())},
                      {"fixes", json::Array()}};
}

static json::Object fixJson(const Snapshot &snapshot, std::string title, const RepairReport::Alternative &repair) {
  if (!repair.sideEffects.empty())
    title += " (but " + join(repair.sideEffects, "; ") + ")";
  auto texts = [](ArrayRef<std::string> all) {
    return json::Array(map_range(all, [](StringRef one) { return toValidUtf8(one); }));
  };
  json::Object found{{"title", toValidUtf8(title)},
                     {"edits", editsBetween(snapshot, repair.source)},
                     {"diff", toValidUtf8(repair.diff)},
                     {"changes", texts(repair.changes)},
                     {"costs", texts(repair.sideEffects)}};
  if (repair.kind) {
    found["kind"] = repairKindName(*repair.kind);
    found["grounds"] = texts(repair.justification);
  }
  if (!repair.differenceFromBest.empty())
    found["difference"] = toValidUtf8(repair.differenceFromBest);
  return found;
}

static json::Object repairAnswer(Verdict verdict, StringRef text, json::Array fixes) {
  bool isGuess = !fixes.empty() && fixes.front().getAsObject()->getString("kind") == repairKindName(RepairKind::Guess);
  StringRef title = isGuess                        ? "only a guess, not yet applied"
                    : !fixes.empty()               ? "found, not yet applied"
                    : verdict == Verdict::Holds    ? "✓ nothing to repair"
                    : verdict == Verdict::Violated ? "✗ no repair"
                                                   : "? no repair found";
  return json::Object{
      {"title", title}, {"verdict", verdictName(verdict)}, {"text", toValidUtf8(text)}, {"fixes", std::move(fixes)}};
}

static seq::MutationRepairOptions mutationOptions() {
  seq::MutationRepairOptions options;
  options.mutations.level = 2;
  options.maxRepairs = MaxFixes;
  return options;
}

static json::Object mutationAnswer(const Snapshot &snapshot, const MutationReport &report, StringRef what) {
  std::string text;
  raw_string_ostream os(text);
  writeText(report, {}, os);
  json::Array fixes;
  for (auto [i, repair] : enumerate(report.repairs)) {
    std::string title = ("Repair " + what + " (" + Twine(i + 1) + " of " + Twine(report.repairs.size()) + ")").str();
    if (!repair.changes.empty())
      title += ": " + join(repair.changes, "; ");
    fixes.push_back(fixJson(snapshot, title, {repair.source, repair.diff, repair.changes, repair.drawbacks}));
  }
  return repairAnswer(report.verdict, text, std::move(fixes));
}

static json::Value repairProgram(const Snapshot &snapshot, const Budget &budget) {
  CFrontend &frontend = *snapshot.parsed.program;
  if (!frontend.analyze(/*isMath=*/false))
    return repairFailureJson(snapshot.parsed.readProgram(budget)
                                 ? "patches need the built-in reader, which cannot read this program"
                                 : "the program has errors");
  if (frontend.program().hasThreads) {
    seq::SyncRepairOptions inDocument{.maxAlternatives = MaxFixes, .mayEditHeaders = false};
    return mutationAnswer(snapshot, seq::repairSynchronization(frontend, inDocument, budget), "the program");
  }
  std::vector<seq::SourceFile> files = {{snapshot.document.path, snapshot.parsed.text()}};
  seq::MutationRepairOptions options = mutationOptions();
  options.checkUndefined = true;
  // Do not mutate functions of other files, since the editor applies edits only to this document.
  for (const seq::Function &function : frontend.program().functions)
    if (!seq::lineOf(function.range.Start, files))
      options.mutations.unmutatedFunctions.push_back(function.name);
  seq::MutationRepairResult result = seq::repairByMutation(frontend.program(), options, budget);
  return mutationAnswer(snapshot, reportOf(frontend.program(), result, files, options, budget), "the program");
}

/// Returns the path of an included or imported file with unsaved changes, or an empty string. A repair would read the
/// stale text from disk.
static std::string unsavedFile(const ParsedText &parsed) {
  const SourceMgr &sources = parsed.sources();
  for (unsigned id = sources.getMainFileID() + 1; id <= sources.getNumBuffers(); ++id) {
    const MemoryBuffer &buffer = *sources.getMemoryBuffer(id);
    StringRef path = buffer.getBufferIdentifier();
    if (path.starts_with("<"))
      continue; // The buffer is a built-in library or a translation, not a file.
    // Compare by lines, since editors may send other line ends than they save.
    auto linesOf = [](StringRef text) {
      SmallVector<StringRef> lines;
      SplitString(text, lines, "\r\n");
      return lines;
    };
    if (std::optional<std::string> saved = readTextFromDisk(path);
        !saved || linesOf(*saved) != linesOf(buffer.getBuffer()))
      return path.str();
  }
  return "";
}

static std::string titleOfFix(const RepairReport::Alternative &repair, const std::string &component) {
  std::string changes = repair.changes.empty() ? component : join(repair.changes, "; ");
  if (repair.kind == RepairKind::Guess)
    return "Guess " + changes;
  return "Repair " + changes + (repair.kind ? " (" + repairKindName(*repair.kind).str() + ")" : "");
}

static json::Object repairAnswer(const Snapshot &snapshot, const Answer &result) {
  json::Array fixes;
  const RepairReport &repair = *result.repair();
  for (const RepairReport::Alternative &one : repair.alternatives)
    fixes.push_back(fixJson(snapshot, titleOfFix(one, repair.component), one));
  return repairAnswer(result.verdict, reportOf(snapshot, result), std::move(fixes));
}

static json::Object repairModel(const Snapshot &snapshot, Workspace &workspace, const RepairTask &task) {
  RepairSettings settings;
  if (task.method == RepairMethod::Mutation) {
    Expected<MutationReport> report = workspace.listMutationRepairs(task, settings, mutationOptions());
    return report ? mutationAnswer(snapshot, *report, report->component)
                  : repairFailureJson(toString(report.takeError()));
  }
  settings.maxAlternatives = MaxShownAlternatives;
  Expected<Answer> result = workspace.repair(task, settings);
  if (!result)
    return repairFailureJson(toString(result.takeError()));
  return repairAnswer(snapshot, *result);
}

/// Fills the model's holes (parts left for synthesis) so that all goals hold, whichever goal the request names.
static json::Object repairHoles(const Snapshot &snapshot, const Budget &budget) {
  Workspace workspace(snapshot.options.workspace, budget, snapshot.parsed.model.get());
  RepairSettings settings = workspace.repairSettings();
  settings.maxAlternatives = MaxShownAlternatives;
  if (std::optional<Answer> result = fillHolesForEverySize(workspace, settings, budget))
    return repairAnswer(snapshot, *result);
  // Put the errors into the message. The editor has no diagnostics for them, because a text with holes is not analyzed
  // during typing.
  std::vector<std::string> errors;
  for (const Diagnostic &error : workspace.diagnostics().all())
    if (error.severity == Severity::Error)
      errors.push_back((error.range.isValid() ? snapshot.parsed.describe(error.range.Start) + ": " : "") +
                       error.message);
  // A notification shows only its first line, so the first error goes on that line.
  return repairFailureJson("the holes cannot be filled: " + join(errors, "\n"));
}

/// Returns a repair task for each default check of the system (one that needs no goal) that does not hold.
/// repairTasks() omits default checks if an included file has a goal.
static std::vector<RepairTask> tasksForOpenDefaultChecks(Workspace &workspace, StringRef system) {
  std::vector<RepairTask> tasks;
  for (const Answer &answer : workspace.ask(workspace.question(system)))
    if (answer.verdict != Verdict::Holds)
      tasks.push_back({questionOf(answer), std::nullopt, /*isDefaultCheck=*/true});
  return tasks;
}

/// Returns the answer for the first task that has a repair, or else for the first task.
static json::Object repairFirstRepairableTask(const Snapshot &snapshot, Workspace &workspace,
                                              ArrayRef<RepairTask> tasks, StringRef withoutTasks) {
  std::optional<json::Object> first;
  for (const RepairTask &task : tasks) {
    json::Object answer = repairModel(snapshot, workspace, task);
    if (!answer.getArray("fixes")->empty())
      return answer;
    if (!first)
      first = std::move(answer);
  }
  return first.value_or(repairAnswer(Verdict::Holds, withoutTasks, {}));
}

/// For a file without goals, repairs the first violated default check for which a repair is found. If `system` is not
/// empty, only its checks are considered.
static json::Object repairDefaultChecks(const Snapshot &snapshot, Workspace &workspace, StringRef system) {
  Expected<std::vector<RepairTask>> tasks = system.empty() || workspace.model().goals.empty()
                                                ? repairTasks(workspace, {})
                                                : tasksForOpenDefaultChecks(workspace, system);
  if (!tasks)
    return repairFailureJson(toString(tasks.takeError()));
  llvm::erase_if(*tasks, [&](const RepairTask &task) { return !system.empty() && task.question.system != system; });
  return repairFirstRepairableTask(snapshot, workspace, *tasks, "no default check of the file fails there");
}

/// Repairs the first failing goal in the included files for which a repair is found. A request cannot select such a
/// goal, since only the document's own goals are numbered.
static json::Object repairIncludedGoals(const Snapshot &snapshot, Workspace &workspace) {
  std::vector<RepairTask> tasks;
  for (const Goal &goal : workspace.model().goals)
    if (!snapshot.parsed.isMain(goal.range.Start) && goal.kind != Goal::Kind::Interface &&
        any_of(workspace.ask(workspace.question(goal)), [&](const Answer &answer) {
          return goal.kind == Goal::Kind::Repair ? answer.verdict != Verdict::Holds : !answer.meetsExpectation();
        }))
      tasks.push_back(RepairTask::of(goal));
  return repairFirstRepairableTask(snapshot, workspace, tasks, "no included goal that can be repaired fails");
}

json::Value repairTask(const Snapshot &snapshot, std::optional<GoalNumber> number) {
  Budget budget;
  configureBudget(budget, snapshot.options);
  if (snapshot.parsed.isC())
    return repairProgram(snapshot, budget);
  std::unique_ptr<Workspace> workspace = snapshot.open(budget);
  if (!workspace && !hasHoles(snapshot))
    return repairFailureJson("the model has errors");
  if (std::string path = unsavedFile(snapshot.parsed); !path.empty())
    return repairFailureJson("save " + path + " first, because a repair reads it from disk");
  if (!workspace)
    return repairHoles(snapshot, budget);
  ArrayRef<Goal> goals = workspace->model().goals;
  if (none_of(snapshot.parsed.definitions(), IsaPred<ast::GoalDefinition>))
    return repairDefaultChecks(snapshot, *workspace, number ? snapshot.parsed.definitions()[*number]->name.name : "");
  if (!number)
    return repairIncludedGoals(snapshot, *workspace);
  const Goal *goal =
      find_if(goals, [&](const Goal &one) { return definitionAt(snapshot.parsed, one.range) == number; });
  if (goal == goals.end() || goal->kind == Goal::Kind::Interface)
    return repairFailureJson("there is no goal there that a repair could be for");
  // `check S;` expands to several goals. Repair the first one that is violated.
  for (const Goal *part = goal; goal->isPart && part != goals.end() && part->range.Start == goal->range.Start; ++part)
    if (any_of(workspace->ask(workspace->question(*part)),
               [](const Answer &one) { return one.verdict == Verdict::Violated; }))
      return repairModel(snapshot, *workspace, RepairTask::of(*part));
  return repairModel(snapshot, *workspace, RepairTask::of(*goal));
}

static json::Object unjudgedFixJson(const Twine &message) {
  return json::Object{{"title", "? the fix was not judged"},
                      {"verdict", verdictName(Verdict::Unknown)},
                      {"text", toValidUtf8(message.str())},
                      {"results", json::Array()}};
}

json::Value trialTask(const Snapshot &snapshot, const std::string &faulty) {
  Budget budget;
  configureBudget(budget, snapshot.options);
  if (!snapshot.open(budget))
    return unjudgedFixJson("the text has errors or holes");
  if (std::string path = unsavedFile(snapshot.parsed); !path.empty())
    return unjudgedFixJson("save " + path + " first, because a repair reads it from disk");
  const std::string &file = snapshot.document.path;
  Workspace workspace(snapshot.options.workspace, budget);
  workspace.frontend().overlay = [&](StringRef path) { return path == file ? std::optional(faulty) : std::nullopt; };
  if (!workspace.load(file))
    return unjudgedFixJson("the older text has errors or holes");
  Expected<RepairedModel> judged = tryFix(workspace, {snapshot.parsed.text(), file}, {}, {});
  if (!judged)
    return unjudgedFixJson(toString(judged.takeError()));
  Verdict verdict = Verdict::Holds;
  std::vector<std::string> texts;
  json::Array results;
  for (const Answer &result : judged->results) {
    if (result.verdict != Verdict::Holds && verdict != Verdict::Violated)
      verdict = result.verdict;
    texts.push_back(reportOf(snapshot, result));
    json::Array notes;
    for (const std::string &note : concat<const std::string>(result.notes, result.repair()->diagnosis))
      notes.push_back(toValidUtf8(note));
    json::Object one{{"system", toValidUtf8(result.system)},
                     {"property", toValidUtf8(result.property)},
                     {"verdict", verdictName(result.verdict)},
                     {"reason", toValidUtf8(result.reason)},
                     {"notes", std::move(notes)}};
    results.push_back(std::move(one));
  }
  bool needsReview = any_of(judged->results, [](const Answer &result) { return !result.repair()->source.empty(); });
  StringRef title = verdict == Verdict::Holds      ? "✓ the fix is verified"
                    : verdict == Verdict::Violated ? "✗ the fix is rejected"
                    : needsReview                  ? "? the fix needs review"
                                                   : "? the fix is undecided";
  return json::Object{{"title", title},
                      {"verdict", verdictName(verdict)},
                      {"text", toValidUtf8(join(texts, "\n"))},
                      {"results", std::move(results)},
                      {"diff", toValidUtf8(unifiedDiff(faulty, snapshot.parsed.text(), file))}};
}

} // namespace tenon::lsp
