//===- Grade.cpp - Grades each submission in a separate process -----------===//

#include "tenon/Services/Grade/Grade.h"

#include "Marking.h"

#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Parcel.h"
#include "tenon/Support/SystemFailure.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkerPool.h"

#include <ctime>
#include <future>

using namespace llvm;

namespace tenon {

static void serializeMembers(Parcel &parcel, Mark &mark) {
  parcel.serialize(mark.verdict, mark.trace, mark.cycle, mark.reason, mark.reasonDescribesFinalState);
}

static void serializeMembers(Parcel &parcel, GradeHint &hint) {
  parcel.serialize(hint.line, hint.edit);
}

static void serializeMembers(Parcel &parcel, PlacedDiagnostic &diagnostic) {
  parcel.serialize(diagnostic.severity, diagnostic.name, diagnostic.cause, diagnostic.suggestedName, diagnostic.message,
                   diagnostic.file, diagnostic.notes);
  parcel.serialize(diagnostic.begin.line, diagnostic.begin.column, diagnostic.end.line, diagnostic.end.column);
}

/// Serializes a worker's result. The file and the student are omitted, since the parent process knows them.
static void serializeMembers(Parcel &parcel, Submission &result) {
  parcel.serialize(result.status, result.reason, result.points, result.marks, result.hints, result.diff,
                   result.diagnostics, result.assumptions, result.remarks);
  parcel.serialize(result.text, result.linesOfAction, result.groupingKey, result.includes, result.filesRead,
                   result.lacksGradedSystem);
}

static Submission undecidedBecause(std::string reason) {
  Submission result;
  result.status = Submission::Status::Undecided;
  result.reason = std::move(reason);
  return result;
}

/// Grades a file on a separate thread, and gives up at the time or memory limit. Must run in a worker process, whose
/// exit ends that thread. The limit is on processor time, so that other load does not affect grades.
static Submission gradeWithinLimits(Exercise &exercise, const SubmittedFile &file, HintLevel level) {
  constexpr size_t GiB = size_t(1) << 30;
  const GradeOptions &options = exercise.options;
  Budget wording;
  wording.setTimeout(options.secondsPerSubmission);
  wording.setMaxMemory(options.memoryLimitGiB);
  double maxBytes = double(Budget::residentBytes()) + options.memoryLimitGiB * GiB;
  auto task = std::make_shared<std::packaged_task<Submission()>>(
      [&exercise, &file, level] { return gradeFile(exercise, file, level, Budget()); });
  std::future<Submission> result = task->get_future();
  if (!startWithLargeStack([task] { (*task)(); }))
    reportSystemFailure("cannot start a thread", std::make_error_code(std::errc::resource_unavailable_try_again));
  while (result.wait_for(std::chrono::milliseconds(10)) != std::future_status::ready) {
    if (double(std::clock()) / CLOCKS_PER_SEC > options.secondsPerSubmission)
      return undecidedBecause(wording.describe(Budget::Limit::Time));
    if (double(Budget::residentBytes()) > maxBytes)
      return undecidedBecause(wording.describe(Budget::Limit::Memory));
  }
  return result.get();
}

/// The result for each file, or nothing if its grading did not finish.
using GradingResults = std::vector<std::optional<Submission>>;

/// Grades the files in the current process, so the limits apply only to operations that poll a budget. Returns the
/// reason why grading stopped early, or an empty string.
static std::string gradeInThisProcess(Exercise &exercise, ArrayRef<SubmittedFile> files, HintLevel level,
                                      const Budget &budget, GradingResults &results) {
  for (auto [file, result] : zip(files, results)) {
    Budget limits;
    limits.inherit(budget);
    limits.setTimeout(exercise.options.secondsPerSubmission);
    limits.setMaxMemory(exercise.options.memoryLimitGiB);
    Submission marked = gradeFile(exercise, file, level, limits);
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return budget.describe(limit);
    result = std::move(marked);
  }
  return "";
}

/// Grades each file in its own worker process. Returns the reason why grading stopped early, or an empty string.
static std::string gradeInWorkerProcesses(Exercise &exercise, ArrayRef<SubmittedFile> files, HintLevel level,
                                          const Budget &budget, GradingResults &results) {
  std::string stopped;
  auto mark = [&](size_t job) {
    Submission result = gradeWithinLimits(exercise, files[job], level);
    result.filesRead = inputPaths();
    return packParcel(std::move(result));
  };
  auto isStopped = [&] {
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      stopped = budget.describe(limit);
    return !stopped.empty();
  };
  runJobs(files.size(), exercise.options.jobs, mark, isStopped,
          [&](const EndedJob &ended) { results[ended.job] = unpackParcel<Submission>(ended.answer); });
  return stopped;
}

/// Returns the grade of each file, in order. Once `book.stopReason` is set, the remaining files are undecided.
static std::vector<Submission> gradeAllFiles(Exercise &exercise, ArrayRef<SubmittedFile> files, HintLevel level,
                                             const Budget &budget, Gradebook &book) {
  GradingResults results(files.size());
  if (book.stopReason.empty())
    book.stopReason =
        (hasWorkers() ? gradeInWorkerProcesses : gradeInThisProcess)(exercise, files, level, budget, results);
  Submission missing =
      undecidedBecause(book.stopReason.empty() ? "the process that graded it broke down" : book.stopReason);
  std::vector<Submission> all;
  for (std::optional<Submission> &result : results) {
    all.push_back(std::move(result).value_or(missing));
    // Register the files that the worker read as inputs, so that this process does not overwrite them with a report.
    for_each(std::exchange(all.back().filesRead, {}), recordInputFile);
  }
  return all;
}

/// Grades the failed submissions again, with a search for edits, which hints and partial credit need. This is a second
/// pass, so that a timeout in the search cannot lose a verdict.
static void addHints(Exercise &exercise, ArrayRef<SubmittedFile> files, std::vector<Submission> &all,
                     const Budget &budget, Gradebook &book) {
  if (exercise.options.hintLevel < HintLevel::LineToEdit && !exercise.modes.partialCredit)
    return;
  std::vector<SubmittedFile> failed;
  std::vector<Submission *> places;
  for (auto [file, submission] : zip(files, all))
    if (submission.status == Submission::Status::Failed ||
        (submission.status == Submission::Status::Error && submission.points > 0)) {
      failed.push_back(file);
      places.push_back(&submission);
    }
  std::vector<Submission> hinted = gradeAllFiles(exercise, failed, HintLevel::SuggestedEdit, budget, book);
  for (auto [place, submission] : zip(places, hinted))
    if (submission.status == place->status)
      *place = std::move(submission);
    else if (exercise.modes.partialCredit)
      place->remarks.push_back("the search for edits did not end, so it may deserve more: " + submission.reason);
    else if (book.stopReason.empty())
      place->remarks.push_back("the search for edits did not end: " + submission.reason);
}

static void groupEqualSubmissions(std::vector<Submission> all, Gradebook &book) {
  StringMap<std::string> includers;
  // Record which submission includes each file. A submission that does not define the graded system counts as an
  // includer only if it is not itself included.
  for (bool isNamed : {true, false})
    for (const Submission &submission : all)
      if (isNamed ? !submission.lacksGradedSystem
                  : !submission.marks.empty() && !includers.contains(realPathOf(submission.file)))
        for (const std::string &part : submission.includes)
          includers.try_emplace(part, submission.file);
  StringMap<size_t> numbers;
  for (Submission &submission : all) {
    if (std::string includer = includers.lookup(realPathOf(submission.file));
        submission.lacksGradedSystem && !includer.empty()) {
      book.recordSkippedFile(submission.file, "it has no " + book.system + ", and is included by " + includer);
      continue;
    }
    size_t number = numbers.try_emplace(submission.statusText() + submission.groupingKey, numbers.size()).first->second;
    book.submissionGroups.resize(numbers.size());
    book.submissionGroups[number].push_back(std::move(submission));
  }
  std::ranges::stable_sort(book.submissionGroups, std::greater(), [](const std::vector<Submission> &group) {
    return std::pair(group.size(), group.front().points);
  });
}

/// Loads the exercise. If that fails, retries without comparing the arguments of named steps, since comparing them
/// fails if an action has the same name as a step.
static Expected<std::unique_ptr<Exercise>> loadExercise(StringRef file, const GradeOptions &options,
                                                        const Budget &budget) {
  auto exercise = std::make_unique<Exercise>(options);
  Error first = exercise->load(file, budget, /*comparesArguments=*/true);
  if (!first)
    return exercise;
  if (!exercise->settings.sema.spelledSteps || exercise->settings.sema.spelledSteps->empty())
    return first;
  consumeError(std::move(first));
  exercise = std::make_unique<Exercise>(options);
  if (Error error = exercise->load(file, budget, /*comparesArguments=*/false))
    return error;
  exercise->notes.emplace_back("`behavior` does not compare the arguments of steps; give each step a name that no "
                               "action and no step of a driver has");
  return exercise;
}

Expected<Gradebook> grade(StringRef exerciseFile, ArrayRef<std::string> paths, const GradeOptions &options,
                          const Budget &budget) {
  // Apply the time limit to the reference solution too. If even that exceeds the limit, every correct submission would
  // be undecided.
  Budget loading;
  loading.inherit(budget);
  loading.setTimeout(std::max(options.secondsPerSubmission, tuning::MinExerciseLoadSeconds));
  Expected<std::unique_ptr<Exercise>> loaded = loadExercise(exerciseFile, options, loading);
  if (!loaded)
    return loaded.takeError();
  Exercise &exercise = **loaded;
  exercise.modes.byStudent |= paths.size() == 1 && isArchiveName(paths.front());
  Gradebook book{exerciseFile.str(), exercise.mainSystem(), options.hintLevel, exercise.criteria, {}, {},
                 exercise.notes,     exercise.modes};
  std::vector<SubmittedFile> files;
  if (Error error = findSubmissions(paths, exercise.exerciseFilePaths, book).moveInto(files))
    return error;
  if (Error error =
          book.modes.byStudent ? findSubmissionsByStudent(files, paths, book).moveInto(files) : Error::success())
    return error;
  for (const auto &[path, skipped] : book.skippedFiles)
    if (skipped.mayBeSubmission)
      book.notes.push_back("'" + path + "' is not graded: " + skipped.reason);
  for (const SubmittedFile &file : files) {
    exercise.submittedPaths.push_back(realPathOf(file.path));
    recordInputFile(file.path);
  }
  if (Error error = options.beforeGrading ? options.beforeGrading() : Error::success())
    return error;
  std::vector<Submission> all =
      gradeAllFiles(exercise, files, std::min(options.hintLevel, HintLevel::Counterexample), budget, book);
  addHints(exercise, files, all, budget, book);
  for (auto [file, submission] : zip(files, all)) {
    std::tie(submission.file, submission.student, submission.id) = std::tie(file.path, file.student, file.studentId);
    append_range(submission.remarks, file.remarks);
  }
  groupEqualSubmissions(std::move(all), book);
  return book;
}

} // namespace tenon
