//===- Drive.cpp - Testing a program against the model --------------------===//

#include "tenon/Services/Logs/Drive.h"

#include "Judge.h"
#include "SavedTests.h"
#include "TestPlan.h"
#include "TestRun.h"

#include "tenon/Support/Plural.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/Support/SaveAndRestore.h"

#include <deque>
#include <random>

using namespace llvm;

namespace tenon::logs {

namespace {

class Campaign {
public:
  Campaign(Follower &judge, Adapter &program, const DriveOptions &wanted)
      : follower(judge), subject(judge.subject()), adapter(program), options(wanted), inputs(subject, wanted.seed),
        random(wanted.seed) {}

  Expected<DriveResult> run();

private:
  TestRun begin() { return {subject, inputs, adapter}; }
  LogResult judge(const TestRun &trial) {
    // The parser's statistics cover the replies of all tests, so restore them after validating this log.
    SaveAndRestore tally(subject.parser.tally);
    return follower.follow(LogSource{options.testName, trial.log});
  }
  void finish(TestRun trial);
  void testTransitions();
  void testRandomly();
  void testExit();
  Error repeat(const SavedTest &test);
  Error repeatAll();
  bool failsAgain(const Test &test);
  void shorten();
  void findCauseOfExit();
  void isolate();

  Follower &follower;
  Subject &subject;
  Adapter &adapter;
  const DriveOptions &options;
  Inputs inputs;
  std::mt19937_64 random;
  DriveResult result;
  std::optional<TestRun> failure;
  std::optional<TestRun> last; ///< The last test that passed since the program was started.
  std::deque<Test> passed;     ///< The most recent passed tests, which are searched for the cause of a bad exit code.
  bool isSound = false;        ///< True if the program still replies, so that it needs only a reset and no restart.
};

} // namespace

/// Records a completed test as passed or failed. A mismatch counts only if validating the test's whole log confirms it.
void Campaign::finish(TestRun trial) {
  constexpr size_t MaxPassed = 1 << 16;
  ++result.tests;
  result.calls += trial.sentInputs.size();
  trial.checkLastSteps();
  if (trial.passes() && subject.options.coverage)
    judge(trial);
  if (trial.passes() || (trial.reason.empty() && judge(trial).answer == LogResult::Answer::Run)) {
    if (passed.size() == MaxPassed)
      passed.pop_front();
    passed.push_back(trial.sentInputs);
    last.emplace(std::move(trial)).answer = DriveResult::Answer::Passed;
  } else if (trial.sentInputs.empty() && last) {
    failure.emplace(std::move(*last)).adoptResetFailureOf(trial);
  } else {
    failure = std::move(trial);
  }
}

/// Tests each transition, followed by input sequences that distinguish its target from other states. Each pass tries
/// only one sequence per transition, so that all transitions are covered before the limit on calls is reached.
void Campaign::testTransitions() {
  constexpr uint64_t MaxTransitions = 1'000'000, CallsOfShortTest = 4;
  uint64_t share = options.calls / 2;
  TestPlan plan(subject, inputs, std::min(share / CallsOfShortTest, MaxTransitions));
  result.states = plan.stateCount();
  result.transitions = plan.edges.size();
  std::vector<const TestPlan::Edge *> pending;
  append_range(pending, make_pointer_range(plan.edges));
  for (size_t round = 0; !pending.empty(); ++round)
    for (const TestPlan::Edge *edge : std::exchange(pending, {})) {
      if (failure || result.calls >= share)
        return;
      TestRun trial = begin();
      Test way = plan.pathThrough(*edge);
      trial.sendAll(way);
      result.testedTransitions += round == 0 && trial.sentInputs == way;
      ArrayRef<Test> identifyingSuffixes =
          trial.replyShowsFullState ? ArrayRef<Test>() : plan.identifyingSuffixes(edge->to);
      if (round < identifyingSuffixes.size())
        trial.sendAll(identifyingSuffixes[round]);
      if (round + 1 < identifyingSuffixes.size())
        pending.push_back(edge);
      finish(std::move(trial));
    }
}

/// Runs one random test. Each test draws its own length and its own weights for actions and values, so that some tests
/// fill a queue, and others keep using one key.
void Campaign::testRandomly() {
  constexpr uint64_t ShortestRun = 8, Doublings = 8, LikedArguments = 4;
  std::map<const NamedAction *, double> ofAction;
  std::map<int64_t, double> ofValue;
  auto liking = [&](double &known) { return known = known != 0 ? known : 1 << 2 * (random() % 3); };
  auto isPicked = [&](double weight, double &sum) {
    return std::ldexp(random() >> 11, -53) * (sum += weight) < weight;
  };
  TestRun trial = begin();
  for (uint64_t left = std::min(ShortestRun << random() % Doublings, options.calls - result.calls);
       left > 0 && !trial.allowedInputs().empty(); --left) {
    SmallMapVector<const NamedAction *, std::pair<Input, double>, 16> picks;
    for (Input input : trial.allowedInputs()) {
      double weight = 1;
      for (int64_t value : ArrayRef(inputs.argumentsOf(input)).take_front(LikedArguments))
        weight *= liking(ofValue[value]);
      if (auto &[pick, sum] = picks[&inputs.actionOf(input)]; isPicked(weight, sum))
        pick = input;
    }
    Input chosen = 0;
    double sum = 0;
    for (const auto &[action, pick] : picks)
      if (isPicked(liking(ofAction[action]), sum))
        chosen = pick.first;
    trial.send(chosen);
  }
  finish(std::move(trial));
}

void Campaign::testExit() {
  constexpr StringRef Stays = "the program has not ended at the end of its input, so its exit code was not checked";
  if (failure || !last)
    return;
  if (!last->awaitExit() && !is_contained(result.notes, Stays))
    result.notes.emplace_back(Stays);
  if (!last->passes())
    failure = last;
  last.reset();
}

Error Campaign::repeat(const SavedTest &test) {
  if (Error error = adapter.restart())
    return error;
  TestRun trial = begin();
  for (const SavedTest::Call &call : test.calls) {
    if (!trial.passes())
      break;
    if (!trial.acceptsInput(call.input, /*mayFail=*/test.isCounterexample))
      return problem(call.place + ": the model does not take " +
                     describeCall(inputs.actionOf(call.input), inputs.argumentsOf(call.input)) +
                     " after the replies so far");
    trial.send(call.input);
  }
  finish(std::move(trial));
  if (!failure && test.endsInReset)
    last->reset();
  testExit();
  return Error::success();
}

Error Campaign::repeatAll() {
  Expected<std::vector<SavedTest>> tests = readSavedTests(options.repeat, subject, inputs);
  if (!tests)
    return tests.takeError();
  // Only the inputs of the saved tests are used, so unread fields in them must not make the result "unknown".
  subject.parser.tally = {};
  for (const SavedTest &test : *tests)
    if (Error error = failure ? Error::success() : repeat(test))
      return error;
  return Error::success();
}

bool Campaign::failsAgain(const Test &test) {
  if (!isSound && errorToBool(adapter.restart()))
    return false;
  TestRun trial = begin();
  trial.sendAll(test);
  trial.checkLastSteps();
  if (failure->endsInReset)
    trial.reset();
  if (failure->endsInExit)
    trial.awaitExit();
  // After a failed reset, the next test cannot rely on a reset either, and needs a restart.
  isSound =
      !trial.endsInExit && (trial.passes() || (trial.answer == DriveResult::Answer::Differs && !trial.endsInReset));
  if (trial.answer != failure->answer)
    return false;
  failure = std::move(trial);
  return true;
}

/// Shrinks the failing test by removing ever smaller chunks of inputs. Each hang costs a whole timeout, so shrinking
/// stops after a few hangs.
void Campaign::shorten() {
  constexpr unsigned MaxHangs = 3;
  constexpr uint64_t FewCalls = 10'000;
  // The last input cannot be removed if it is the one that failed.
  auto removable = [&] {
    return failure->sentInputs.size() - !(failure->sentInputs.empty() || failure->endsInReset || failure->endsInExit);
  };
  unsigned hangs = 0;
  uint64_t calls = 0, mostCalls = std::max(options.calls, FewCalls);
  for (size_t before = SIZE_MAX; std::exchange(before, failure->sentInputs.size()) != failure->sentInputs.size();)
    for (size_t piece = bit_floor(before); piece > 0; piece /= 2)
      for (size_t first = 0; first + piece <= removable() && hangs < MaxHangs && calls < mostCalls;) {
        if (subject.lowering.theBudget().exceeded() != Budget::Limit::None)
          return;
        Test test = ArrayRef(failure->sentInputs).take_front(first);
        append_range(test, drop_begin(failure->sentInputs, first + piece));
        calls += test.size();
        if (failsAgain(test))
          hangs += failure->answer == DriveResult::Answer::Hangs;
        else
          first += std::max<size_t>(piece / 2, 1);
      }
}

/// Bisects the passed tests for one that causes the bad exit code on its own, for example by a memory leak.
void Campaign::findCauseOfExit() {
  auto exitsBadly = [&](size_t first, size_t end) {
    if (errorToBool(adapter.restart()))
      return false;
    TestRun trial = begin();
    for (size_t test = first; test < end && trial.passes(); ++test) {
      trial.sendAll(passed[test]);
      if (trial.passes())
        trial = begin();
    }
    trial.awaitExit();
    return trial.answer == DriveResult::Answer::Dies;
  };
  if (failsAgain({})) {
    result.notes.emplace_back("it does so even if it is sent nothing but a reset");
    return;
  }
  if (failsAgain(passed.back()))
    return;
  size_t first = 0, end = passed.size();
  while (end - first > 1 && subject.lowering.theBudget().exceeded() == Budget::Limit::None) {
    size_t middle = (first + end) / 2;
    (exitsBadly(first, middle) ? end : first) = middle;
  }
  if (failsAgain(passed[first]))
    return;
  failure->endsInReset = true;
  if (failsAgain(passed[first]))
    return;
  failure->sentInputs.clear();
  failure->log.clear();
  result.notes.emplace_back("no single test was found that causes this");
}

/// Reproduces the failure in a new process and shrinks it, since a saved test must fail on its own.
void Campaign::isolate() {
  auto failsAlone = [&] {
    isSound = false;
    return failsAgain(Test(failure->sentInputs));
  };
  if (!failsAlone()) {
    if (subject.lowering.theBudget().exceeded() != Budget::Limit::None)
      return;
    result.notes.emplace_back(
        "the test did not fail again in a new process: it depends on timing, or the reset leaves something behind");
    return;
  }
  TestRun whole = *failure;
  shorten();
  if (failure->sentInputs.size() < whole.sentInputs.size() &&
      (failure->answer == DriveResult::Answer::Hangs || failsAlone()))
    result.notes.push_back("the test was shortened from " + countOf(whole.sentInputs.size(), "call"));
  else
    failure = std::move(whole);
}

Expected<DriveResult> Campaign::run() {
  result.system = subject.options.system;
  if (subject.stepper.initialRows().empty() ||
      none_of(subject.rules.all, [&](const StepRule &rule) { return inputs.isSent(rule); }))
    return problem("'" + result.system +
                   "' takes no inputs: it needs an operation that no component calls, or a channel that none writes");
  if (options.repeat.empty()) {
    if (Error error = adapter.restart())
      return error;
    testTransitions();
    while (!failure && result.calls < options.calls && result.tests <= 2 * result.calls)
      testRandomly();
    testExit();
    if (failure && failure->endsInExit && failure->answer == DriveResult::Answer::Dies)
      findCauseOfExit();
    if (failure && !failure->sentInputs.empty() && failure->answer != DriveResult::Answer::Unknown)
      isolate();
  } else if (Error error = repeatAll()) {
    return error;
  }
  if (!failure && result.calls == 0)
    return problem("there was no input to send, so nothing was tested");
  if (!failure) {
    result.reason = subject.parser.tally.doubt ? subject.parser.tally.doubt->reason : whyUnchecked(subject);
    result.answer = result.reason.empty() ? DriveResult::Answer::Passed : DriveResult::Answer::Unknown;
    return result;
  }
  result.answer = failure->answer;
  result.reason = failure->reason;
  if (result.answer != DriveResult::Answer::Unknown)
    result.test = failure->log;
  if (result.reason.empty()) {
    result.reason = result.explanation.emplace(judge(*failure)).reason;
    if (result.explanation->exitCode() != ExitCode::Failure)
      result.answer = DriveResult::Answer::Unknown;
  }
  return result;
}

Expected<DriveResult> drive(Follower &follower, Adapter &adapter, const DriveOptions &options) {
  return Campaign(follower, adapter, options).run();
}

} // namespace tenon::logs
