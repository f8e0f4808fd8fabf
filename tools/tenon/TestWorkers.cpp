//===- TestWorkers.cpp - Checking each file in a worker process -----------===//

#include "TestWorkers.h"

#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Parcel.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Printable.h"
#include "tenon/Support/SystemFailure.h"
#include "tenon/Support/WorkerPool.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/Support/FormatVariadic.h"

#include <future>

using namespace llvm;

namespace tenon::driver {

namespace {

/// The state of one file's check. The checking thread shares ownership of it, since that thread may be abandoned.
struct FileCheckState {
  FileCheckState(const Options &ofSuite, const TestCase &start)
      : options(optionsFor(ofSuite, start.path)), test(start) {}

  static Options optionsFor(Options options, const std::string &path) {
    options.command = Command::Check;
    options.arguments = {path};
    options.output = "-";
    options.strict = true;
    options.jobs = 1; // --jobs applies across files, not within one.
    options.timeout = options.secondsEach;
    options.maxMemory = options.memoryEach;
    return options;
  }

  Options options;
  TestCase test;
  raw_string_ostream messages{test.details};
  Session session{options, messages};
  std::promise<void> finishedPromise;
};

} // namespace

static TestCase undecidedTest(const TestCase &test, const std::string &reason) {
  return {test.path, TestCase::Status::Undecided, reason};
}

/// Returns the result of a check that is abandoned at a limit: Failed if it has already found a violation, and
/// otherwise Undecided.
static TestCase abandonedTest(const TestCase &test, const Session &session, Budget::Limit limit) {
  std::string reason = session.budget().describe(limit);
  if (!session.outcome().finalizeProvisionalAnswers(reason))
    return undecidedTest(test, reason);
  return {test.path, TestCase::Status::Failed, "a goal is violated; " + remarkOnMissingRun(reason)};
}

/// Runs `work` in a thread. A check that polls its budget stops by itself at a limit, and keeps its verdicts. Any other
/// is abandoned once it exceeds a limit by a margin.
static TestCase workWithinLimits(const Options &options, const TestCase &test, TestWork work) {
  constexpr double BytesInGiB = 1 << 30, MemoryMarginBytes = 64 << 20;
  auto run = std::make_shared<FileCheckState>(options, test);
  std::future<void> end = run->finishedPromise.get_future();
  if (!startWithLargeStack([run, work] {
        work(run->session, run->test);
        run->finishedPromise.set_value();
      }))
    reportSystemFailure("cannot start a thread", std::make_error_code(std::errc::resource_unavailable_try_again));
  while (end.wait_for(std::chrono::milliseconds(20)) != std::future_status::ready) {
    bool isLate = run->session.seconds() > options.secondsEach * 1.1 + 3;
    if (isLate ||
        static_cast<double>(Budget::residentBytes()) > options.memoryEach * BytesInGiB * 1.1 + MemoryMarginBytes)
      return abandonedTest(test, run->session, isLate ? Budget::Limit::Time : Budget::Limit::Memory);
  }
  return run->test;
}

static void serializeMembers(Parcel &parcel, TestResult &result) {
  TestCase &test = result.test;
  parcel.serialize(test.path, test.status, test.summary, test.details, test.jsonReport, test.alerts, result.inputs);
}

static std::string whyWorkerGaveNoResult(EndedJob::Status status, const Budget &budget) {
  if (status == EndedJob::Status::Abandoned)
    return budget.describe(Budget::Limit::Cancelled);
  return "its check crashed, was killed or got no more memory; `tenon check` may say more";
}

void runWorkers(const Session &session, ArrayRef<TestCase> tests, ArrayRef<size_t> numbers, TestWork work,
                StringRef doing, function_ref<void(size_t, TestResult)> onResult) {
  auto check = [&](size_t job) {
    TestResult result{workWithinLimits(session.options(), tests[numbers[job]], work)};
    result.inputs = inputPaths();
    return packParcel(std::move(result));
  };
  BitVector left(numbers.size(), true);
  // The worker pool calls this function often, so it also reports progress. Jobs start in order, so the first
  // unfinished one has run longest.
  auto isCancelled = [&] {
    if (int oldest = left.find_first(); oldest >= 0 && session.budget().onProgress)
      session.budget().progress(
          {.text = formatv("{0} of {1} done, {2} {3}", left.size() - left.count(), countWithNoun(left.size(), "file"),
                           doing, printable(tests[numbers[oldest]].path))});
    return session.isCancelled();
  };
  runJobs(numbers.size(), session.options().jobs, check, isCancelled, [&](const EndedJob &ended) {
    left.reset(ended.job);
    size_t number = numbers[ended.job];
    std::optional<TestResult> result = unpackParcel<TestResult>(ended.answer);
    if (!result)
      result = TestResult{undecidedTest(tests[number], whyWorkerGaveNoResult(ended.status, session.budget()))};
    result->test.seconds = ended.seconds;
    onResult(number, std::move(*result));
  });
  session.clearProgressLine();
}

} // namespace tenon::driver
