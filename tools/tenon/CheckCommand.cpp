//===- CheckCommand.cpp - tenon check -------------------------------------===//

#include "Session.h"

#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Services/Report/Report.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::driver {

static ExitCode exitCodeOf(ArrayRef<FileReport> reports) {
  ExitCode worst = ExitCode::Success;
  for (const FileReport &report : reports)
    worst = worseOf(worst, exitCodeOf(report.results));
  return worst;
}

/// A goal that asks for a repair says how to get it.
static void nameRepairs(const Model &model, const std::string &file, MutableArrayRef<Answer> results) {
  for (Answer &result : results)
    for (const Goal &goal : model.goals)
      if (result.kind == CheckKind::Repair && result.verdict == Verdict::Violated && !result.meetsExpectation() &&
          goal.kind == Goal::Kind::Repair && goal.system.text == result.system && goal.property.text == result.property)
        result.notes.push_back("`tenon repair " + file + "` looks for a repair of " + goal.subject.text.str());
}

/// False if the file has errors.
static bool checkFile(Session &session, const std::string &file, FileReport &report) {
  report.file = file;
  std::shared_ptr<Workspace> workspace = session.open(file);
  if (!workspace)
    return false;
  StringRef system = session.options().system;
  if (Error unknown = system.empty() ? Error::success() : checkSystemName(workspace->model(), system)) {
    session.fail(std::move(unknown));
    return false;
  }
  auto keep = [&](const Question &question, std::vector<Answer> answers) {
    nameRepairs(workspace->model(), file, answers);
    session.outcome().storeForReport(file, question, answers);
  };
  auto storeProvisional = [&](const Question &question, ArrayRef<Answer> provisional) {
    session.outcome().storeProvisional(file, question, provisional);
  };
  auto print = [&](ArrayRef<Answer> open) {
    session.clearProgressLine();
    session.outcome().printResultsSoFar(open);
  };
  report.results = workspace->check(system, {.onAnswers = keep,
                                             .onDelay = print,
                                             .onQuestion = storeProvisional,
                                             .onViolation = storeProvisional,
                                             .runDetail = Run::Detail::EndsOnly});
  nameRepairs(workspace->model(), file, report.results);
  // The report describes omitted steps from the source text.
  for (Answer &result : report.results)
    if (any_of(result.runs(), [](const Run *run) { return hasOmittedSteps(*run); }))
      session.outcome().keepAlive(workspace);
  session.outcome().matchPrintedOrder(report);
  if (session.options().coverage && !workspace->lowering().theDiagnostics().hasErrors())
    report.coverage = findCoverage(report.results, workspace->lowering());
  return !session.printDiagnostics(*workspace);
}

/// Files in C are one program.
static bool checkProgram(Session &session, ArrayRef<std::string> files, FileReport &report) {
  report.file = join(files, " ");
  if (session.options().every)
    session.remark(Warning::IgnoredOption, "--every has no effect here: it is for models, and not for C programs");
  seq::ProgramReader reader(session.readerOptions());
  const seq::Program *program = session.load(reader, files);
  if (std::optional<std::string> limit = program ? std::nullopt : session.limitOfLoad(reader)) {
    Answer &unknown = report.results.emplace_back();
    unknown.kind = CheckKind::Safety;
    unknown.system = "main";
    unknown.reason = *limit;
    return true;
  }
  if (!program)
    return false;
  SourcePlace entry =
      seq::sourcePlaceOrUnknown(reader.diagnostics().sourceManager(), program->functions[program->entry].range);
  session.outcome().setCurrentQuestion(CheckKind::Safety, program->functions[program->entry].name, "",
                                       program->hasThreads || program->clangBytecode ? "" : "bounded", entry);
  seq::ProgramAnswers found =
      checkGoals(*program, reader.diagnostics().sourceManager(), session.programOptions(), session.budget());
  report.results = std::move(found.answers);
  if (Answer &last = report.results.back(); !reader.readerChoiceNote().empty())
    (reader.isClangByDefault() ? last.verboseNotes : last.notes).push_back(reader.readerChoiceNote());
  for (Answer &result : report.results)
    result.source = entry;
  report.coverage = std::move(found.coverage);
  return true;
}

ExitCode checkArgumentFiles(Session &session, std::vector<FileReport> &reports) {
  const Options &options = session.options();
  bool good = true;
  std::vector<std::string> programFiles;
  for (const std::string &file : options.arguments)
    if (isCFile(file)) {
      programFiles.push_back(file);
    } else {
      good &= checkFile(session, file, reports.emplace_back());
      session.outcome().storeForReport(reports.back());
    }
  if (!programFiles.empty())
    good &= checkProgram(session, programFiles, reports.emplace_back());
  return good ? exitCodeOf(reports) : ExitCode::BadInput;
}

ExitCode runCheck(Session &session) {
  std::vector<FileReport> reports;
  ExitCode code = checkArgumentFiles(session, reports);
  bool anything = any_of(reports, [](const FileReport &report) { return !report.results.empty(); });
  return code != ExitCode::BadInput || anything ? session.finish(writeReport(session, reports), code) : code;
}

} // namespace tenon::driver
