//===- RepairCommand.cpp - tenon repair -----------------------------------===//

#include "RepairTasks.h"
#include "Session.h"

#include "tenon/Edit/FileDiff.h"
#include "tenon/Emit/MutationReport.h"
#include "tenon/Emit/Report.h"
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

static Error writeAssumptions(ArrayRef<Answer> results, const Options &options) {
  StringRef file = options.emitAssumption;
  std::string model = shellQuoted(options.arguments[0]);
  if (!options.emitSource.empty() && options.emitSource != "-")
    model = shellQuoted(options.emitSource);
  else if (options.output != "-" && !options.diff && !options.json)
    model = shellQuoted(options.output);
  for (const Answer &result : results)
    for (const AssumptionReport &assumption : result.assumptions)
      if (assumption.automaton.source.empty())
        return problem("the assumption about " + assumption.about + " has no words in the language");
  bool isProved = all_of(results, [](const Answer &result) { return result.verdict == Verdict::Holds; });
  bool isEmpty = all_of(results, [](const Answer &result) { return result.assumptions.empty(); });
  if (isEmpty && !isProved)
    return Error::success();
  if (isEmpty)
    return problem("--emit-assumption: nothing was proved with an assumption");
  return writeOutput(file, [&](raw_ostream &os) {
    StringRef separator = "";
    for (const Answer &result : results)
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
      any_of(report.results, [](const Answer &result) { return result.repair() && !result.repair()->source.empty(); });
  bool isFine = all_of(report.results, [](const Answer &result) { return result.verdict == Verdict::Holds; });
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

/// By mutations: each task is about the file as it is.
static ExitCode runMutations(Session &session, Workspace &workspace, ArrayRef<RepairTask> tasks) {
  const Options &options = session.options();
  std::vector<MutationReport> reports;
  for (const RepairTask &task : tasks) {
    session.outcome().ask(CheckKind::Repair, task.question.system, task.question.aim(), "mutation");
    if (Error error = workspace.mutate(task, options.repair, options.mutation).moveInto(reports.emplace_back()))
      return session.fail(std::move(error));
  }
  session.printDiagnostics(workspace);
  return writeMutations(session, reports);
}

ExitCode runRepair(Session &session) {
  const Options &options = session.options();
  if (options.isProgramRepair())
    return runRepairProgram(session);
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  const Model &model = workspace->model();
  Expected<std::vector<RepairTask>> tasks = repairTasks(*workspace, options);
  if (workspace->diagnostics().hasErrors()) {
    consumeError(tasks.takeError());
    session.printDiagnostics(*workspace);
    return ExitCode::BadInput;
  }
  if (!tasks)
    return session.fail(tasks.takeError());
  for (RepairTask &task : *tasks)
    task.method = options.repairMethod.value_or(task.method.value_or(RepairMethod::Best));
  auto isMutation = [](const RepairTask &task) { return task.method == RepairMethod::Mutation; };
  if (any_of(*tasks, isMutation)) {
    if (!all_of(*tasks, isMutation))
      return session.fail(problem("some goals ask for mutation and others do not: --component, --system and --property "
                                  "choose among them, --method says the same for all"));
    if (!options.emitAssumption.empty())
      return session.fail(problem("--emit-assumption: mutations are proved without an assumption"));
    if (Error error = checkReplaceable(options.output)) // It would get a list of repairs, not source.
      return session.fail(std::move(error));
    return runMutations(session, *workspace, *tasks);
  }
  if (!options.forMutations.empty())
    return session.fail(problem(options.forMutations + " is for --method=mutation"));
  auto hasData = [&](const RepairTask &task) { return model.findSystem(task.question.system) != nullptr; };
  if (options.hasPlace && none_of(*tasks, hasData))
    return session.fail(problem("--place is for components with data: there are no constraints in processes"));
  auto isComponent = [&](const RepairTask &task) {
    const SystemModel *system = model.findSystem(task.question.system);
    return system && (task.question.component.empty()
                          ? all_of(system->leaves, [](const SystemLeaf &leaf) { return leaf.component != nullptr; })
                          : model.findComponent(task.question.component) != nullptr);
  };
  if (options.repairMethod == RepairMethod::Restriction && all_of(*tasks, isComponent))
    return session.fail(problem("--method=restriction is for processes; a component with data gets constraints, by "
                                "the other methods"));
  FileReport report{options.arguments[0], {}};
  std::string text = workspace->text().str();
  auto repair = [&](const RepairTask &task) {
    session.outcome().ask(CheckKind::Repair, task.question.system, task.question.aim(), repairMethodName(*task.method));
    Expected<Answer> result = workspace->repair(task, options.repair, text);
    if (result && !result->repair()->source.empty())
      text = result->repair()->source;
    return result;
  };
  size_t lastRepaired = 0;
  for (const RepairTask &task : *tasks) {
    Expected<Answer> result = repair(task);
    if (!result)
      return session.fail(result.takeError());
    if (!result->repair()->source.empty())
      lastRepaired = report.results.size();
    session.outcome().keep(FileReport{report.file, {*result}});
    report.results.push_back(std::move(*result));
  }
  // The repair for a later goal may have mended one that had no repair of its own, or opened a way to one.
  for (auto [task, result] : zip(ArrayRef(*tasks).take_front(lastRepaired), report.results))
    if (Error error = result.verdict == Verdict::Violated ? repair(task).moveInto(result) : Error::success())
      return session.fail(std::move(error));
  session.printDiagnostics(*workspace);
  return writeRepairs(session, report, workspace->text(), text);
}

} // namespace tenon::driver
