//===- RepairCommand.cpp - tenon repair -----------------------------------===//

#include "GivenComponent.h"
#include "IgnoredOptions.h"
#include "OutputFiles.h"
#include "Session.h"
#include "VerifyQuestions.h"

#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Repair/Selection/JoinedSource.h"
#include "tenon/Services/Report/MutationOutput.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Services/Workspace/EverySize.h"
#include "tenon/Services/Workspace/RepairInSequence.h"
#include "tenon/Services/Workspace/RepairTasks.h"
#include "tenon/Services/Workspace/TryFix.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/PrintedDiagnostics.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::driver {

//===----------------------------------------------------------------------===//
// Output
//===----------------------------------------------------------------------===//

namespace {
/// What the repairs have made of a model.
struct RepairedFiles {
  std::string source, diff;               ///< The main file, and the changes of all files.
  std::vector<std::string> includes = {}; ///< The other files that have changed.
};
} // namespace

/// As a shell reads it.
static std::string shellQuoted(StringRef word) {
  bool isPlain = all_of(word, [](char c) { return llvm::isAlnum(c) || StringRef("_-./").contains(c); });
  return isPlain ? word.str() : "'" + word.str() + "'";
}

/// Does for the assumptions that are components what the commands in their file will do.
static void readAssumptionsBack(const Session &session, const Workspace &original, const RepairedFiles &files,
                                ArrayRef<Answer> results, StringRef source) {
  // Changed includes are not on the disk, so the repaired model cannot be read yet.
  Workspace repaired(original.options(), session.budget());
  if (!files.includes.empty() || !repaired.frontend().parseText(files.source, session.options().arguments[0]) ||
      !repaired.analyze())
    return;
  for (const Answer &result : results)
    for (const AssumptionReport &assumption : result.assumptions) {
      const SystemModel *system = repaired.model().findSystem(result.system);
      auto isSubject = [&](const SystemLeaf &leaf) { return leaf.component && leaf.name == assumption.satisfyingPart; };
      if (!system || none_of(system->leaves, isSubject))
        continue;
      VerifyOptions how;
      how.assume = assumption.satisfyingPart;
      Question question = namedQuestion(repaired, result.system, result.property);
      checkAssumptionRoundTrip(session, repaired, question, source, how);
    }
}

static Error writeAssumptions(const Session &session, const Workspace &workspace, const RepairedFiles &files,
                              ArrayRef<Answer> results) {
  const Options &options = session.options();
  StringRef file = options.emitAssumption;
  std::string model = shellQuoted(options.arguments[0]);
  if (!options.emitSource.empty() && options.emitSource != "-")
    model = shellQuoted(options.emitSource);
  else if (options.output != "-" && !options.diff && !options.json)
    model = shellQuoted(options.output);
  for (const Answer &result : results)
    for (const AssumptionReport &assumption : result.assumptions)
      if (assumption.automaton.source.empty())
        return problem("the assumption about " + assumption.satisfyingPart + " has no words in the language");
  bool isProved = all_of(results, [](const Answer &result) { return result.verdict == Verdict::Holds; });
  bool isEmpty = all_of(results, [](const Answer &result) { return result.assumptions.empty(); });
  if (isEmpty && !isProved)
    return Error::success();
  if (Budget::Limit limit = session.budget().exceeded(); isEmpty && limit != Budget::Limit::None)
    return createStringError(std::make_error_code(std::errc::operation_canceled),
                             "--emit-assumption: no assumption was learned, as " + session.budget().describe(limit));
  if (isEmpty)
    return problem("--emit-assumption: nothing was proved with an assumption");
  struct Kept {
    StringRef source;
    std::string comments;
  };
  MapVector<StringRef, Kept> byName;
  for (const Answer &result : results)
    for (const AssumptionReport &assumption : result.assumptions) {
      Kept &kept = byName[assumption.automaton.name];
      if (!kept.source.empty() && kept.source != assumption.automaton.source)
        return problem("--emit-assumption: the goals have different assumptions about " + assumption.satisfyingPart +
                       "; --system and --property choose one");
      kept.source = assumption.automaton.source;
      raw_string_ostream(kept.comments) << "// What " << result.system << " needs of " << assumption.satisfyingPart
                                        << " to satisfy " << result.property
                                        << ".\n// Another version is checked by: tenon verify " << model << " --system "
                                        << shellQuoted(result.system) << " --property " << shellQuoted(result.property)
                                        << " --assume " << shellQuoted(assumption.satisfyingPart) << " --assumption "
                                        << (file == "-" ? "FILE" : shellQuoted(file)) << "\n";
    }
  std::string source = join(
      map_range(make_second_range(byName), [](const Kept &kept) { return kept.comments + kept.source.str(); }), "\n");
  readAssumptionsBack(session, workspace, files, results, source);
  return writeModel(file, source);
}

/// The report; then the diff, or the source. Where the source is the only output, the report goes beside it.
static Error writeAll(const Session &session, const FileReport &report, const RepairedFiles &files) {
  const Options &options = session.options();
  ReportOptions style = session.outcome().textReportOptions();
  if (options.json)
    return writeReport(session, report);
  bool isRepaired =
      any_of(report.results, [](const Answer &result) { return result.repair() && !result.repair()->source.empty(); });
  bool isFine = all_of(report.results, [](const Answer &result) { return result.verdict == Verdict::Holds; });
  bool isAsked = options.diff || options.output != "-";
  // Whoever tries a fix has its text already.
  if (options.tried)
    isRepaired = isFine && isAsked;
  if (isAsked || !options.emitSource.empty() || !isRepaired)
    writeText(report, style, session.seconds(), outs());
  else
    writeText(report, style, session.seconds(), errs());
  outs().flush();
  // A file that was asked for is there, also where there is nothing to repair.
  if ((!isRepaired && !(isFine && options.output != "-")) || (!isAsked && !options.emitSource.empty()))
    return Error::success();
  if (!options.diff)
    return writeSource(options, options.output, files.source);
  return writeOutput(options.output, [&](raw_ostream &os) {
    os << files.diff;
    return Error::success();
  });
}

static ExitCode writeRepairs(const Session &session, const Workspace &workspace, const FileReport &report,
                             const RepairedFiles &files) {
  const Options &options = session.options();
  ExitCode code = exitCodeOf(report.results);
  auto writeFiles = [&]() -> Error {
    if (!options.emitSource.empty() && !files.includes.empty())
      return problem("--emit-source: the repair changes '" + join(files.includes, "', '") +
                     "'; the diff has the changes of all files");
    if (!files.diff.empty() || code == ExitCode::Success)
      if (Error error = writeSource(options, options.emitSource, files.source))
        return error;
    return options.emitAssumption.empty() ? Error::success()
                                          : writeAssumptions(session, workspace, files, report.results);
  };
  return writeWithFiles(
      session, code, [&] { return writeAll(session, report, files); }, writeFiles);
}

//===----------------------------------------------------------------------===//
// The command
//===----------------------------------------------------------------------===//

/// By mutations: each task is about the file as it is.
static ExitCode runMutations(Session &session, Workspace &workspace, ArrayRef<RepairTask> tasks) {
  const Options &options = session.options();
  remarkIfGiven(session, {"learner"}, "mutations are proved without an assumption");
  std::vector<MutationReport> reports;
  for (const RepairTask &task : tasks) {
    session.outcome().setCurrentQuestion(CheckKind::Repair, task.question.system, task.question.goalText(), "mutation");
    if (Error error =
            workspace.listMutationRepairs(task, options.repair, options.mutation).moveInto(reports.emplace_back()))
      return session.fail(std::move(error));
  }
  return session.printDiagnostics(workspace) ? ExitCode::BadInput : writeMutations(session, reports);
}

static RepairListener listenerOf(Session &session) {
  return {[&](const RepairTask &task) {
            session.outcome().setCurrentQuestion(CheckKind::Repair, task.question.system, task.question.goalText(),
                                                 repairMethodName(*task.method));
          },
          [&](const Answer &result) {
            session.outcome().storeForReport(FileReport{session.options().arguments[0], {result}});
          }};
}

static ExitCode runTrial(Session &session, Workspace &workspace) {
  const Options &options = session.options();
  ErrorOr<std::unique_ptr<MemoryBuffer>> tried = readInput(*options.tried);
  if (!tried)
    return session.fail(problem("cannot read '" + *options.tried + "': " + tried.getError().message()));
  Expected<RepairedModel> judged = tryFix(workspace, {(*tried)->getBuffer(), (*tried)->getBufferIdentifier()},
                                          {options.system, options.property, ""}, options.repair, listenerOf(session));
  if ((!hasHoles(workspace.frontend()) && session.printDiagnostics(workspace)) || !session.checkOutputs()) {
    consumeError(judged.takeError());
    return ExitCode::BadInput;
  }
  if (!judged)
    return session.fail(judged.takeError());
  return writeRepairs(session, workspace, {options.arguments[0], std::move(judged->results)},
                      {judged->text, diffOfFiles(FileChange{options.arguments[0], workspace.text(), judged->text})});
}

static ExitCode runInTurn(Session &session, Workspace &workspace, ArrayRef<RepairTask> tasks) {
  const Options &options = session.options();
  std::optional<JoinedSource> joined;
  if (options.editIncludes)
    joined.emplace(workspace.frontend());
  Expected<RepairedModel> repaired =
      repairInSequence(workspace, tasks, options.repair, joined ? &*joined : nullptr, listenerOf(session));
  if (!repaired) {
    Error error = repaired.takeError();
    // A mistake in the model is shown at its place in its own file.
    if (joined && error.isA<PrintedDiagnostics>())
      workspace.diagnose();
    if (!workspace.diagnostics().hasErrors())
      return session.fail(std::move(error));
    consumeError(std::move(error));
    session.printDiagnostics(workspace);
    return ExitCode::BadInput;
  }
  FileReport report{options.arguments[0], std::move(repaired->results)};
  const std::string &text = repaired->text;
  if (session.printDiagnostics(workspace))
    return ExitCode::BadInput;
  if (joined)
    return writeRepairs(
        session, workspace, report,
        {joined->mainFileTextOf(text), joined->diff(joined->text(), text), joined->changedIncludes(text)});
  return writeRepairs(session, workspace, report,
                      {text, diffOfFiles(FileChange{options.arguments[0], workspace.text(), text})});
}

static Error checkOptionsForHoles(const Options &options) {
  for (const char *name : {"system", "property", "component"})
    if (options.givenNames.contains(name))
      return problem(Twine("--") + name + " does not fit a file with holes, which are all filled for all its goals");
  for (const char *name : {"place", "learner", "emit-assumption"})
    if (options.givenNames.contains(name))
      return problem(Twine("--") + name + " does not fit a file with holes; fill them first, without this option");
  if (options.repairMethod.value_or(RepairMethod::Best) != RepairMethod::Best)
    return problem("--method=" + repairMethodName(*options.repairMethod) + " fills no holes; the default method does");
  return options.forMutations.empty() ? Error::success() : problem(options.forMutations + " is for --method=mutation");
}

static ExitCode runHoles(Session &session, Workspace &workspace) {
  const Options &options = session.options();
  if (Error error = checkOptionsForHoles(options))
    return session.fail(std::move(error));
  remarkIfGiven(session, {"allow-trivial"}, "a filling of holes has to meet all goals");
  std::optional<Answer> result =
      fillHolesForEverySize(workspace, workspace.repairSettings(options.repair), session.budget());
  session.printDiagnostics(workspace);
  if (!result || !session.checkOutputs())
    return ExitCode::BadInput;
  return writeRepairs(session, workspace, {options.arguments[0], {*result}},
                      {result->repair()->source, result->repair()->diff});
}

ExitCode runRepair(Session &session) {
  const Options &options = session.options();
  if (options.isProgramRepair())
    return runRepairProgram(session);
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  if (options.tried)
    return runTrial(session, *workspace);
  if (hasHoles(workspace->frontend()))
    return runHoles(session, *workspace);
  const Model &model = workspace->model();
  Expected<std::vector<RepairTask>> tasks =
      repairTasks(*workspace, {options.system, options.property, options.component},
                  options.repairMethod.value_or(RepairMethod::Best));
  if (workspace->diagnostics().hasErrors()) {
    consumeError(tasks.takeError());
    session.printDiagnostics(*workspace);
    return ExitCode::BadInput;
  }
  if (!tasks)
    return session.fail(tasks.takeError());
  for (RepairTask &task : *tasks)
    task.method = options.repairMethod.value_or(task.method.value_or(RepairMethod::Best));
  Expected<bool> byMutation = usesMutation(*tasks);
  if (!byMutation)
    return session.fail(byMutation.takeError());
  if (*byMutation) {
    if (!options.repair.allowsGuess)
      return session.fail(
          problem("--no-guess: mutations are listed without a claim about them; --method=best vouches for repairs"));
    if (!options.emitAssumption.empty())
      return session.fail(problem("--emit-assumption: mutations are proved without an assumption"));
    if (options.editIncludes)
      return session.fail(
          problem("--edit-includes: mutations change only the file itself; --method=best changes more"));
    if (Error error = checkReplaceable(options.output)) // It would get a list of repairs, not source.
      return session.fail(std::move(error));
    return runMutations(session, *workspace, *tasks);
  }
  if (!options.forMutations.empty())
    return session.fail(problem(options.forMutations + " is for --method=mutation"));
  auto hasData = [&](const RepairTask &task) { return model.findSystem(task.question.system) != nullptr; };
  if (options.isGiven("place") && none_of(*tasks, hasData))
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
  return runInTurn(session, *workspace, *tasks);
}

} // namespace tenon::driver
