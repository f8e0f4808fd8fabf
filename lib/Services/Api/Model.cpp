//===- Model.cpp - The implementation of Tenon.h --------------------------===//

#include "tenon/Tenon.h"

#include "GuestHost.h"
#include "Reporter.h"

#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Services/Workspace/EverySize.h"
#include "tenon/Services/Workspace/GivenNames.h"
#include "tenon/Services/Workspace/RepairInSequence.h"
#include "tenon/Services/Workspace/TryFix.h"
#include "tenon/Support/Characters.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

/// The input from which a model is loaded.
struct ModelInput {
  std::string path;
  std::optional<std::string> text; ///< The file's content, or nullopt if it could not be read.
  api::Values constants;
  std::error_code decodingError = {}; ///< The error from decoding the text, if any.
  FileEncoding encoding = FileEncoding::Bytes;
};

namespace {

/// One call of the API. Each call has its own workspace, so a call that hits a limit does not affect later calls.
class ApiCall {
public:
  ApiCall(const ModelInput &given, const api::Options &wanted, Budget &limits)
      : model(given), options(wanted), budget(limits),
        reporter(given.path), repairScope{canonicalName(wanted.system), canonicalName(wanted.property),
                                          canonicalName(wanted.component)} {}

  api::Report load() { return loadWorkspace() ? collectDiagnostics().report() : reporter.report(); }
  api::Report check();
  api::Report checkGoalsAbout(StringRef system);
  api::Report repair();
  api::Report tryRepair(StringRef text);
  api::Report follow(ArrayRef<api::Log> given, const api::LogOptions &how);

private:
  Error setLimits();
  Error validateCheckOptions() const;
  bool loadWorkspace(bool takesHoles = false);
  Reporter &collectDiagnostics(Error error = Error::success());
  api::Report repairHoles();
  api::Report repairWithMutations(ArrayRef<RepairTask> tasks);
  api::Report withRepairedText(api::Report report, StringRef repaired) const;

  const ModelInput &model;
  const api::Options &options;
  Budget &budget;
  Reporter reporter;
  RepairScope repairScope;
  std::optional<Workspace> workspace;
};

Error ApiCall::setLimits() {
  constexpr double MaxLimitValue = 1e9; // A greater limit would overflow the clock or a byte count.
  if (!(options.timeout >= 0 && options.maxMemory >= 0))
    return problem("timeout and maxMemory are positive numbers, or 0");
  if (options.timeout > 0)
    budget.setTimeout(std::min(options.timeout, MaxLimitValue));
  if (options.maxMemory > 0)
    budget.setMaxMemory(std::min(options.maxMemory, MaxLimitValue), Budget::residentBytes());
  else
    budget.setMaxMemory(defaultMaxMemory());
  return Error::success();
}

/// Sets the limits and loads the model into a new workspace. On failure, reports the error and returns false.
bool ApiCall::loadWorkspace(bool takesHoles) {
  if (Error error = isCFile(model.path) ? problem("'" + model.path + "' is a C program, which only the command reads")
                                        : setLimits()) {
    reporter.add(std::move(error));
    return false;
  }
  if (model.decodingError) {
    reporter.add(problem("cannot read '" + model.path + "': " + model.decodingError.message()));
    return false;
  }
  WorkspaceOptions how;
  how.check.certify = options.certify;
  for (const auto &[name, value] : model.constants)
    how.sema.overrides[canonicalName(name)] = value;
  workspace.emplace(std::move(how), budget);
  workspace->frontend().overlay = [this](StringRef path) {
    return path == model.path && model.text ? std::optional(withLineFeeds(*model.text)) : std::nullopt;
  };
  if (workspace->load(model.path) || (takesHoles && hasHoles(workspace->frontend())))
    return true;
  collectDiagnostics();
  return false;
}

/// Passes the workspace's diagnostics and `error` to the reporter. If the model itself has errors, `error` is dropped,
/// since it is only their consequence.
Reporter &ApiCall::collectDiagnostics(Error error) {
  reporter.add(workspace->diagnostics());
  if (workspace->diagnostics().hasErrors())
    consumeError(std::move(error));
  else
    reporter.add(std::move(error));
  return reporter;
}

Error ApiCall::validateCheckOptions() const {
  if (!repairScope.property.empty() || !repairScope.component.empty())
    return problem("the options property and component are for repair()");
  return repairScope.system.empty() ? Error::success() : checkSystemName(workspace->model(), repairScope.system);
}

api::Report ApiCall::check() {
  if (!loadWorkspace())
    return reporter.report();
  if (Error wrong = validateCheckOptions())
    return collectDiagnostics(std::move(wrong)).report();
  std::vector<Answer> answers = workspace->check(repairScope.system);
  return collectDiagnostics().report(std::move(answers));
}

api::Report ApiCall::checkGoalsAbout(StringRef system) {
  if (!loadWorkspace())
    return reporter.report();
  if (!repairScope.system.empty())
    return collectDiagnostics(problem("the option system is for check() and repair()")).report();
  if (Error wrong = validateCheckOptions())
    return collectDiagnostics(std::move(wrong)).report();
  std::vector<Question> questions;
  for (const Goal &goal : workspace->model().goals)
    if (Question question = workspace->question(goal); question.system == system)
      questions.push_back(std::move(question));
  if (questions.empty()) {
    Error unknown = checkSystemName(workspace->model(), system);
    return collectDiagnostics(unknown ? std::move(unknown) : problem("the model has no goal about '" + system + "'"))
        .report();
  }
  if (workspace->rejectsGoals())
    return collectDiagnostics().report();
  std::vector<Answer> answers;
  for (const Question &question : questions)
    append_range(answers, workspace->ask(question));
  workspace->lowering().warnOfDeferred();
  return collectDiagnostics().report(std::move(answers));
}

api::Report ApiCall::withRepairedText(api::Report report, StringRef repaired) const {
  if (repaired == workspace->text())
    return report;
  // A model in another input format is repaired as translated source, so the file's line ends and encoding do not
  // apply.
  bool isAsGiven = model.text && workspace->frontend().format() == InputFormat::Source;
  StringRef before = isAsGiven ? StringRef(*model.text) : workspace->text();
  std::string after = withLineEndsOf(before, repaired);
  FileEncoding encoding = isAsGiven ? withoutUtf16(model.encoding) : FileEncoding::Bytes;
  report.repairedText = encodedText(after, encoding);
  report.diff = diffOfFiles(FileChange{model.path, before, after, encoding});
  return report;
}

/// Repairs each task by mutating the original model. Reports an error if the tasks get different repairs, since those
/// cannot be combined.
api::Report ApiCall::repairWithMutations(ArrayRef<RepairTask> tasks) {
  MutationSearchOptions search;
  search.mutations.level = 2; // The default of --level.
  std::vector<MutationReport> reports;
  std::vector<std::string> texts;
  for (const RepairTask &task : tasks) {
    if (Error error = workspace->listMutationRepairs(task, {}, search).moveInto(reports.emplace_back()))
      return collectDiagnostics(std::move(error)).report();
    if (!reports.back().repairs.empty())
      texts.push_back(reports.back().repairs.front().source);
  }
  if (!all_equal(texts))
    return collectDiagnostics(
               problem("the goals have different repairs by mutation; the options component, system and property "
                       "choose one"))
        .report(reports);
  return withRepairedText(collectDiagnostics().report(reports), texts.empty() ? workspace->text() : texts.front());
}

api::Report ApiCall::repairHoles() {
  if (!repairScope.system.empty() || !repairScope.property.empty() || !repairScope.component.empty()) {
    reporter.add(problem("the options component, system and property do not fit a model with holes, which are all "
                         "filled for all its goals"));
    return reporter.report();
  }
  std::optional<Answer> result = fillHolesForEverySize(*workspace, workspace->repairSettings(), budget);
  if (!result)
    return collectDiagnostics().report();
  StringRef filled = result->repair()->source;
  return withRepairedText(collectDiagnostics().report(std::vector{*result}),
                          filled.empty() ? workspace->text() : filled);
}

api::Report ApiCall::repair() {
  if (!loadWorkspace(/*takesHoles=*/true))
    return reporter.report();
  if (hasHoles(workspace->frontend()))
    return repairHoles();
  Expected<std::vector<RepairTask>> tasks = repairTasks(*workspace, repairScope);
  if (!tasks || workspace->diagnostics().hasErrors())
    return collectDiagnostics(tasks.takeError()).report();
  Expected<bool> byMutation = usesMutation(*tasks);
  if (!byMutation)
    return collectDiagnostics(byMutation.takeError()).report();
  if (*byMutation)
    return repairWithMutations(*tasks);
  Expected<RepairedModel> repaired = repairInSequence(*workspace, *tasks, {});
  if (!repaired)
    return collectDiagnostics(repaired.takeError()).report();
  return withRepairedText(collectDiagnostics().report(std::move(repaired->results)), repaired->text);
}

api::Report ApiCall::tryRepair(StringRef text) {
  if (!loadWorkspace())
    return reporter.report();
  if (!repairScope.component.empty())
    return collectDiagnostics(problem("the option component is for repair()")).report();
  ErrorOr<DecodedText> decoded = decodedText(text);
  if (!decoded)
    return collectDiagnostics(problem("cannot read the new text: " + decoded.getError().message())).report();
  Expected<RepairedModel> judged = tryFix(*workspace, {withLineFeeds(decoded->text), "<new text>"}, repairScope, {});
  if (!judged)
    return collectDiagnostics(judged.takeError()).report();
  return withRepairedText(collectDiagnostics().report(std::move(judged->results)), judged->text);
}

api::Report ApiCall::follow(ArrayRef<api::Log> given, const api::LogOptions &how) {
  if (!loadWorkspace())
    return reporter.report();
  if (Error wrong = given.empty() ? problem("follow() needs a log") : validateCheckOptions())
    return collectDiagnostics(std::move(wrong)).report();
  logs::FollowOptions wanted{repairScope.system, how.unlogged, how.ignore, {},
                             options.certify,    how.coverage, how.merge};
  for (const auto &[name, path] : how.fields)
    wanted.fieldMappings.push_back((Twine(name) + "=" + path).str());
  if (Error wrong = logs::addOptionsFromComments(workspace->frontend(), wanted))
    return collectDiagnostics(std::move(wrong)).report();
  auto follower = logs::Follower::create(workspace->lowering(), std::move(wanted));
  if (!follower)
    return collectDiagnostics(follower.takeError()).report();
  std::vector<logs::LogSource> sources;
  for (const api::Log &log : given)
    sources.push_back({log.name == "-" ? "./-" : log.name, log.text}); // "-" names a file here, not standard input.
  logs::LogReport report;
  report.modelPath = model.path;
  report.logs = (*follower)->followAll(sources);
  report.coverage = (*follower)->coverage();
  return collectDiagnostics().report(report);
}

using ApiCallBody = function_ref<api::Report(ApiCall &)>;

/// Runs one API call in its own thread. If memory does not even suffice for an error message, the report has only the
/// status Undecided.
api::Report executeApiCall(const ModelInput &model, const api::Options &options, ApiCallBody call) {
  api::Report report;
  Budget budget;
  auto work = [&] {
    ApiCall one(model, options, budget);
    report = call(one);
  };
  if (std::optional<Shortage> shortage = runInLibraryThread(work, budget, options.shouldCancel))
    runCatchingExceptions([&] {
      Reporter reporter(model.path);
      reporter.add(makeUndecidedError(*shortage == Shortage::Unknown
                                          ? "a step has failed, which is a fault in Tenon or in a solver"
                                          : describeShortage(*shortage)));
      report = reporter.report();
    });
  return report;
}

} // namespace

/// A model's input and the report on loading it. A Model has no Source only if memory ran out, or after it was moved
/// from.
struct api::Model::Source {
  ModelInput input;
  Report loadReport;

  /// Loads a model from `text`, or from the file at `path` if there is no text.
  static Model load(std::string_view path, std::optional<std::string_view> text, const Values &constants) {
    Model model;
    runCatchingExceptions([&] {
      // "-" names a file here, not standard input.
      ModelInput given{std::string(path == "-" ? "./-" : path), std::nullopt, constants};
      if (text)
        given.text = *text;
      else if (auto file = MemoryBuffer::getFile(given.path, /*IsText=*/false, /*RequiresNullTerminator=*/false,
                                                 /*IsVolatile=*/true))
        given.text = (*file)->getBuffer();
      if (ErrorOr<DecodedText> decoded = decodedText(given.text.value_or("")); !decoded) {
        given.decodingError = decoded.getError();
      } else if (given.text) {
        given.text = std::move(decoded->text);
        given.encoding = decoded->encoding;
      }
      Report loading = executeApiCall(given, {}, std::mem_fn(&ApiCall::load));
      model.source = std::make_shared<const Source>(Source{std::move(given), std::move(loading)});
    });
    return model;
  }

  static Report callIfLoaded(const Model &model, const Options &options, ApiCallBody call) {
    if (model)
      return executeApiCall(model.source->input, options, call);
    Report report;
    if (model.source)
      runCatchingExceptions([&] { report = model.source->loadReport; });
    return report;
  }
};

api::Model api::Model::fromFile(std::string_view path, const Values &constants) {
  return Source::load(path, std::nullopt, constants);
}

api::Model api::Model::fromText(std::string_view text, std::string_view name, const Values &constants) {
  return Source::load(name, text, constants);
}

api::Model::operator bool() const {
  return source && source->loadReport.status == Status::Success;
}

std::vector<api::Diagnostic> api::Model::diagnostics() const {
  std::vector<Diagnostic> all;
  if (source)
    runCatchingExceptions([&] { all = source->loadReport.diagnostics; });
  return all;
}

api::Report api::Model::check(const Options &options) const {
  return Source::callIfLoaded(*this, options, std::mem_fn(&ApiCall::check));
}

api::Report api::Model::checkGoalsAbout(std::string_view system, const Options &options) const {
  return Source::callIfLoaded(*this, options,
                              [&](ApiCall &call) { return call.checkGoalsAbout(canonicalName(system)); });
}

api::Report api::Model::follow(const std::vector<Log> &logs, const LogOptions &how, const Options &options) const {
  return Source::callIfLoaded(*this, options, [&](ApiCall &call) { return call.follow(logs, how); });
}

api::Report api::Model::tryRepair(std::string_view newText, const Options &options) const {
  return Source::callIfLoaded(*this, options, [&](ApiCall &call) { return call.tryRepair(newText); });
}

api::Report api::Model::repair(const Options &options) const {
  // Bypass Source::callIfLoaded(), because a model with holes (parts left for synthesis) fails to load but can still be
  // repaired.
  return source ? executeApiCall(source->input, options, std::mem_fn(&ApiCall::repair)) : Report();
}

} // namespace tenon
