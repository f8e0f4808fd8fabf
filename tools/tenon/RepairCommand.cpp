//===- RepairCommand.cpp - tenon repair -----------------------------------===//

#include "RepairTasks.h"
#include "Session.h"

#include "tenon/AssumeGuarantee/DataRule.h"
#include "tenon/AssumeGuarantee/RuleGoals.h"
#include "tenon/Edit/FileDiff.h"
#include "tenon/Emit/MutationReport.h"
#include "tenon/Emit/Report.h"
#include "tenon/Repair/RepairGoals.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::driver {

//===----------------------------------------------------------------------===//
// Output
//===----------------------------------------------------------------------===//

/// As a shell reads it.
static std::string shellQuoted(StringRef word) {
  bool isPlain = all_of(word, [](char c) { return llvm::isAlnum(c) || StringRef("_-./").contains(c); });
  return isPlain ? word.str() : "'" + word.str() + "'";
}

static Error writeAssumptions(ArrayRef<CheckResult> results, const Options &options) {
  StringRef file = options.emitAssumption;
  std::string model = shellQuoted(options.arguments[0]);
  if (!options.emitSource.empty() && options.emitSource != "-")
    model = shellQuoted(options.emitSource);
  else if (options.output != "-" && !options.diff && !options.json)
    model = shellQuoted(options.output);
  for (const CheckResult &result : results)
    for (const AssumptionReport &assumption : result.assumptions)
      if (assumption.automaton.source.empty())
        return problem("the assumption about " + assumption.about + " has no words in the language");
  bool isProved = all_of(results, [](const CheckResult &result) { return result.verdict == Verdict::Holds; });
  bool isEmpty = all_of(results, [](const CheckResult &result) { return result.assumptions.empty(); });
  if (isEmpty && !isProved)
    return Error::success();
  if (isEmpty)
    return problem("--emit-assumption: nothing was proved with an assumption");
  return writeOutput(file, [&](raw_ostream &os) {
    StringRef separator = "";
    for (const CheckResult &result : results)
      for (const AssumptionReport &assumption : result.assumptions) {
        os << separator << "// What " << result.system << " needs of " << assumption.about << " to satisfy "
           << result.property << ".\n// Another version is checked by: tenon verify " << model << " --system "
           << shellQuoted(result.system) << " --property " << shellQuoted(result.property) << " --assume "
           << shellQuoted(assumption.about) << " --assumption " << (file == "-" ? "FILE" : shellQuoted(file)) << "\n"
           << assumption.automaton.source;
        separator = "\n";
      }
    return Error::success();
  });
}

/// The report; then the diff, or the source. Where the source is the only output, the report goes beside it.
static Error writeAll(const Session &session, const FileReport &report, StringRef before, StringRef after) {
  const Options &options = session.options();
  ReportOptions style = session.outcome().style();
  if (options.json)
    return writeReport(session, report);
  bool isRepaired =
      any_of(report.results, [](const CheckResult &result) { return result.repair && !result.repair->source.empty(); });
  bool isFine = all_of(report.results, [](const CheckResult &result) { return result.verdict == Verdict::Holds; });
  bool isAsked = options.diff || options.output != "-";
  if (isAsked || !options.emitSource.empty() || !isRepaired)
    writeText(report, style, session.seconds(), outs());
  else
    writeText(report, style, session.seconds(), errs());
  outs().flush();
  // A file that was asked for is there, also where there is nothing to repair.
  if ((!isRepaired && !(isFine && options.output != "-")) || (!isAsked && !options.emitSource.empty()))
    return Error::success();
  if (!options.diff)
    return writeSource(options, options.output, after);
  return writeOutput(options.output, [&](raw_ostream &os) {
    os << diffOfFiles(FileChange{options.arguments[0], before, after});
    return Error::success();
  });
}

static ExitCode writeRepairs(const Session &session, const FileReport &report, StringRef before, StringRef after) {
  const Options &options = session.options();
  ExitCode code = exitCodeOf(report.results);
  auto writeFiles = [&]() -> Error {
    if (after != before || code == ExitCode::Success)
      if (Error error = writeSource(options, options.emitSource, after))
        return error;
    return options.emitAssumption.empty() ? Error::success() : writeAssumptions(report.results, options);
  };
  return writeWithFiles(
      session, code, [&] { return writeAll(session, report, before, after); }, writeFiles);
}

//===----------------------------------------------------------------------===//
// The command
//===----------------------------------------------------------------------===//

static RepairSettings settingsOf(const Session &session) {
  const Options &options = session.options();
  RepairSettings settings;
  settings.place = options.place;
  settings.allowTrivial = options.allowTrivial;
  settings.alternatives = options.alternatives.value_or(1);
  settings.needsAssumption = !options.emitAssumption.empty();
  settings.learner = options.learning.learner;
  settings.reading = options.reading;
  settings.engine = options.engine;
  settings.sema.language = session.language();
  settings.sema.overrides = options.definitions;
  VerifyOptions rules;
  rules.jobs = options.jobs;
  settings.runners = {interfaceGoals(options.interface),
                      dataRuleRunner({.reading = options.reading, .jobs = rules.jobs}), ruleRunner(rules)};
  return settings;
}

/// By mutations: each task is about the file as it is.
static ExitCode runMutations(Session &session, Frontend &frontend, const Model &model, StringRef text,
                             ArrayRef<RepairTask> tasks) {
  const Options &options = session.options();
  std::vector<MutationReport> reports;
  for (const RepairTask &task : tasks) {
    session.outcome().ask(CheckKind::Repair, task.question.system, task.question.aim(), "mutation");
    Expected<MutationReport> answer = reportMutations(text, options.arguments[0], task.question, settingsOf(session),
                                                      mutationOptions(options), session.budget());
    if (!answer)
      return session.fail(answer.takeError());
    MutationReport &report = reports.emplace_back(std::move(*answer));
    CheckResult asWritten;
    asWritten.kind = CheckKind::Repair;
    asWritten.system = task.question.system;
    asWritten.property = task.question.property;
    asWritten.verdict = Verdict::Holds;
    session.review(frontend, model, task.question.kind, asWritten,
                   report.verdict == Verdict::Holds && report.repairs.empty() && !task.isDefault);
    report.isVacuous = asWritten.vacuous && !asWritten.asWanted();
    if (report.isVacuous)
      report.summary = asWritten.reason;
    if (!asWritten.vacuous && !asWritten.asWanted()) {
      report.verdict = asWritten.verdict == Verdict::Unknown ? Verdict::Unknown : Verdict::Violated;
      report.summary = asWritten.reason;
    }
  }
  session.printDiagnostics(frontend);
  return writeMutations(session, reports);
}

ExitCode runRepair(Session &session) {
  const Options &options = session.options();
  Frontend frontend;
  const Model *model = session.load(frontend, options.arguments[0]);
  if (!model)
    return ExitCode::BadInput;
  RepairSettings settings = settingsOf(session);
  Lowering lowering(*model, frontend.diagnosticEngine(), session.budget(), session.language());
  Expected<std::vector<RepairTask>> tasks = repairTasks(lowering, settings, options);
  if (frontend.diagnosticEngine().hasErrors()) {
    consumeError(tasks.takeError());
    session.printDiagnostics(frontend);
    return ExitCode::BadInput;
  }
  if (!tasks)
    return session.fail(tasks.takeError());
  const SourceMgr &sources = frontend.sourceManager();
  std::string before = sources.getMemoryBuffer(frontend.files().back().bufferId)->getBuffer().str(), text = before;
  auto isMutation = [&](const RepairTask &task) {
    return options.isMutation || (!options.repairMethod && task.isMutation);
  };
  if (any_of(*tasks, isMutation)) {
    if (!all_of(*tasks, isMutation))
      return session.fail(problem("some goals ask for mutation and others do not: --component, --system and --property "
                                  "choose among them, --method says the same for all"));
    if (!options.emitAssumption.empty())
      return session.fail(problem("--emit-assumption: mutations are proved without an assumption"));
    if (Error error = checkReplaceable(options.output)) // It would get a list of repairs, not source.
      return session.fail(std::move(error));
    return runMutations(session, frontend, *model, before, *tasks);
  }
  if (!options.forMutations.empty())
    return session.fail(problem(options.forMutations + " is for --method=mutation"));
  auto hasData = [&](const RepairTask &task) { return model->findSystem(task.question.system) != nullptr; };
  if (options.hasPlace && none_of(*tasks, hasData))
    return session.fail(problem("--place is for components with data: there are no constraints in processes"));
  auto isComponent = [&](const RepairTask &task) {
    const SystemModel *system = model->findSystem(task.question.system);
    return system && (task.question.component.empty()
                          ? all_of(system->leaves, [](const SystemLeaf &leaf) { return leaf.component != nullptr; })
                          : model->findComponent(task.question.component) != nullptr);
  };
  if (options.repairMethod == RepairMethod::Restriction && all_of(*tasks, isComponent))
    return session.fail(problem("--method=restriction is for processes; a component with data gets constraints, by "
                                "the other methods"));
  FileReport report{options.arguments[0], {}};
  auto repair = [&](const RepairTask &task) -> Expected<CheckResult> {
    settings.method = options.repairMethod.value_or(task.method.value_or(RepairMethod::Best));
    session.outcome().ask(CheckKind::Repair, task.question.system, task.question.aim(),
                          repairMethodName(settings.method));
    double begin = session.seconds();
    Expected<CheckResult> result = repairSource(text, options.arguments[0], task.question, settings, session.budget());
    if (!result)
      return result;
    result->seconds = session.seconds() - begin;
    if (!result->repair->source.empty())
      text = result->repair->source;
    else if (text != before && result->verdict == Verdict::Holds)
      result->reason = "nothing to repair after the other changes";
    session.review(frontend, *model, task.question.kind, *result, text == before && !task.isDefault);
    return result;
  };
  size_t lastRepaired = 0;
  for (const RepairTask &task : *tasks) {
    Expected<CheckResult> result = repair(task);
    if (!result)
      return session.fail(result.takeError());
    if (!result->repair->source.empty())
      lastRepaired = report.results.size();
    session.outcome().keep(FileReport{report.file, {*result}});
    report.results.push_back(std::move(*result));
  }
  // The repair for a later goal may have mended one that had no repair of its own, or opened a way to one.
  for (auto [task, result] : zip(ArrayRef(*tasks).take_front(lastRepaired), report.results))
    if (Error error = result.verdict == Verdict::Violated ? repair(task).moveInto(result) : Error::success())
      return session.fail(std::move(error));
  session.printDiagnostics(frontend);
  return writeRepairs(session, report, before, text);
}

} // namespace tenon::driver
