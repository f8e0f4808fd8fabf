//===- GradeCommand.cpp - tenon grade -------------------------------------===//

#include "OptionChecks.h"
#include "OutputFiles.h"
#include "Session.h"

#include "tenon/Services/Grade/Grade.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::driver {

/// Checks that the outputs can be written. The folder for the HTML pages is prepared first, because the report may go
/// into it.
static Error prepareGradeOutputs(const Options &options) {
  if (Error error = checkOutputFiles(options))
    return error;
  if (Error error = options.pages.empty() ? Error::success() : prepareGradePages(options.pages))
    return error;
  return checkWritable(options.output);
}

static GradeOptions gradeOptions(const Session &session) {
  const Options &options = session.options();
  GradeOptions how;
  how.hintLevel = static_cast<HintLevel>(options.hints);
  how.modes = {options.lenient, options.partialCredit, options.byStudent};
  how.secondsPerSubmission = options.secondsEach;
  how.memoryLimitGiB = options.memoryEach;
  how.maxComponentStates = options.maxStates;
  how.maxSystemStates = options.searchStates;
  how.jobs = options.jobs;
  WorkspaceOptions asking = session.workspaceOptions();
  how.sema = asking.sema;
  how.checkOptions = asking.check;
  how.checkOptions.jobs = 1; // --jobs applies across submissions, not within one.
  how.beforeGrading = [&session, &options]() -> Error {
    std::unique_ptr<Workspace> exercise = session.open(options.arguments.front());
    if (!exercise || !exercise->rejectsGoals())
      return prepareGradeOutputs(options);
    session.printDiagnostics(*exercise);
    return problem("the goals of the exercise leave something out");
  };
  return how;
}

/// Prints the exercise's warnings, since a mistake in it, such as a missing include with goals, changes every grade.
static void warnAboutExercise(const Session &session) {
  if (std::unique_ptr<Workspace> workspace = session.open(session.options().arguments.front())) {
    workspace->diagnose();
    session.printDiagnostics(*workspace);
  }
}

ExitCode runGrade(Session &session) {
  const Options &options = session.options();
  Expected<Gradebook> book = grade(options.arguments.front(), ArrayRef(options.arguments).drop_front(),
                                   gradeOptions(session), session.budget());
  if (!book)
    return session.fail(book.takeError());
  if (!session.checkOutputs())
    return ExitCode::BadInput;
  for (const std::string &note : book->notes)
    errs() << "tenon: " << note << '\n';
  if (!book->stopReason.empty())
    errs() << "tenon: the grades are not complete: " << book->stopReason << '\n';
  Error error = session.outcome().print([&](raw_ostream &os) {
    if (options.json)
      writeGradeJson(*book, os);
    else if (options.csv)
      writeGradeCsv(*book, os);
    else
      writeGradeText(*book, options.quiet, os);
  });
  if (error)
    return session.fail(std::move(error));
  // Write the pages last, so that a failure here cannot lose the grades.
  if (Error failure = options.pages.empty() ? Error::success() : writeGradePages(*book, options.pages))
    return session.fail(std::move(failure));
  if (!book->stopReason.empty())
    return ExitCode::Undecided;
  if (options.strict)
    warnAboutExercise(session);
  auto has = [&](Submission::Status status) {
    return any_of(book->submissionGroups, [&](const auto &group) { return group.front().status == status; });
  };
  if (has(Submission::Status::Failed) || has(Submission::Status::Error))
    return ExitCode::Failure;
  bool mayLackOne = any_of(make_second_range(book->skippedFiles), std::mem_fn(&SkippedFile::mayBeSubmission));
  return has(Submission::Status::Undecided) || mayLackOne ? ExitCode::Undecided : ExitCode::Success;
}

} // namespace tenon::driver
