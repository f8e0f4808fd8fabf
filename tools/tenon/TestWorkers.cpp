//===- TestWorkers.cpp - Each file of a suite in a process of its own -----===//

#include "TestWorkers.h"

#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Host/Worker.h"
#include "tenon/Support/Input.h"

#include "llvm/ADT/StringExtras.h"

#include <csignal>
#include <future>

using namespace llvm;

namespace tenon::driver {

namespace {

/// The check of one file. Its thread may be abandoned, so the thread shares all that it uses.
struct FileRun {
  FileRun(const Options &ofSuite, const TestCase &start) : options(optionsFor(ofSuite, start.path)), test(start) {}

  static Options optionsFor(Options options, const std::string &path) {
    options.command = Command::Check;
    options.arguments = {path};
    options.output = "-";
    options.strict = true;
    options.jobs = 1; // The jobs are for the files.
    options.timeout = options.secondsEach;
    options.maxMemory = options.memoryEach;
    return options;
  }

  Options options;
  TestCase test;
  raw_string_ostream messages{test.details};
  Session session{options, messages};
  std::promise<void> end;
};

struct RunningTest {
  size_t number;
  std::unique_ptr<Worker> worker;
  Stopwatch watch = {};
};

} // namespace

static TestCase undecidedTest(const TestCase &test, const std::string &reason) {
  return {test.path, TestCase::Status::Undecided, reason};
}

/// A check that asks its budget ends by itself, with the goals that it has decided. This ends the others a little
/// later.
static TestCase workWithinLimits(const Options &options, const TestCase &test, TestWork work) {
  constexpr double BytesInGiB = 1 << 30, SpareBytes = 64 << 20;
  auto run = std::make_shared<FileRun>(options, test);
  std::future<void> end = run->end.get_future();
  if (!startWithLargeStack([run, work] {
        work(run->session, run->test);
        run->end.set_value();
      }))
    return undecidedTest(test, describeShortage(Shortage::Threads));
  while (end.wait_for(std::chrono::milliseconds(20)) != std::future_status::ready) {
    bool isLate = run->session.seconds() > options.secondsEach * 1.1 + 3;
    if (isLate || static_cast<double>(Budget::residentBytes()) > options.memoryEach * BytesInGiB * 1.1 + SpareBytes)
      return undecidedTest(test, run->session.budget().describe(isLate ? Budget::Limit::Time : Budget::Limit::Memory));
  }
  return run->test;
}

/// Each text follows its length and a colon.
static std::string packResult(const TestCase &test) {
  std::vector<std::string> texts{std::to_string(static_cast<int>(test.status)), test.summary, test.details,
                                 test.report};
  append_range(texts, inputPaths());
  return join(map_range(texts, [](const std::string &text) { return std::to_string(text.size()) + ":" + text; }), "");
}

static TestResult unpackResult(const TestCase &test, StringRef bytes) {
  auto next = [&] {
    size_t size = 0;
    bytes.consumeInteger(10, size);
    std::string text = bytes.substr(1, size).str();
    bytes = bytes.substr(1 + size);
    return text;
  };
  TestResult result{{test.path, static_cast<TestCase::Status>(std::stoi(next())), next(), next(), next()}};
  while (!bytes.empty())
    result.inputs.push_back(next());
  return result;
}

void runWorkers(const Session &session, ArrayRef<TestCase> tests, ArrayRef<size_t> numbers, TestWork work,
                function_ref<void(size_t, TestResult)> onResult) {
  std::vector<RunningTest> running;
  auto finish = [&](const RunningTest &ended, const std::string &reasonWithoutAnswer) {
    const std::optional<std::string> &answer = ended.worker->answer();
    const TestCase &test = tests[ended.number];
    TestResult result = answer ? unpackResult(test, *answer) : TestResult{undecidedTest(test, reasonWithoutAnswer)};
    result.test.seconds = ended.watch.seconds();
    onResult(ended.number, std::move(result));
  };
  while ((!numbers.empty() || !running.empty()) && !session.isCancelled()) {
    for (; !numbers.empty() && running.size() < session.options().jobs; numbers = numbers.drop_front()) {
      const TestCase &test = tests[numbers.front()];
      std::unique_ptr<Worker> worker = Worker::start([&] {
        std::signal(SIGTERM, SIG_IGN); // Sent to the whole group, it would look like a crash.
        return packResult(workWithinLimits(session.options(), test, work));
      });
      if (worker)
        running.push_back({numbers.front(), std::move(worker)});
      else if (running.empty())
        onResult(numbers.front(), {undecidedTest(test, describeShortage(Shortage::Threads))});
      else
        break;
    }
    auto workers = to_vector<8>(map_range(running, [](const RunningTest &one) { return one.worker.get(); }));
    if (std::optional<size_t> ended = Worker::waitForAny(workers, /*milliseconds=*/50)) {
      finish(running[*ended], "its check crashed, was killed or got no more memory; `tenon check` may say more");
      running.erase(running.begin() + static_cast<ptrdiff_t>(*ended));
    }
  }
  for (const RunningTest &unfinished : running)
    finish(unfinished, session.budget().describe(Budget::Limit::Cancelled));
}

} // namespace tenon::driver
