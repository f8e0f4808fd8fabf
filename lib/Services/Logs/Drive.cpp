//===- Drive.cpp - Testing a program against the model --------------------===//

#include "tenon/Services/Logs/Drive.h"

#include "Judge.h"
#include "SavedTests.h"
#include "TestPlan.h"
#include "TestRun.h"

#include "tenon/Support/Plural.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/Support/SaveAndRestore.h"

#include <deque>
#include <random>

using namespace llvm;

namespace tenon::logs {

namespace {

class TestCampaign {
public:
  TestCampaign(Follower &judge, Adapter &program, const DriveOptions &wanted)
      : follower(judge), context(judge.context()), adapter(program), options(wanted), inputs(context, wanted.seed),
        random(wanted.seed) {}

  Expected<DriveResult> run();

private:
  TestRun beginTest() { return {context, inputs, adapter}; }
  LogResult validateTestLog(const TestRun &trial) {
    // The parser's statistics cover the replies of all tests, so restore them after validating this log.
    SaveAndRestore tally(context.parser.statistics);
    return follower.follow(LogSource{options.testName, trial.log});
  }
  void recordOutcome(TestRun trial);
  void testTransitions();
  void runRandomTest();
  void checkExitCode();
  Error repeatSavedTest(const SavedTest &test);
  Error repeatSavedTests();
  bool failsAgain(const InputSequence &test);
  void shrinkFailingTest();
  void findCauseOfExit();
  void reproduceAndShrink();

  Follower &follower;
  ValidationContext &context;
  Adapter &adapter;
  const DriveOptions &options;
  Inputs inputs;
  std::mt19937_64 random;
  DriveResult result;
  std::optional<TestRun> failingTest;
  std::optional<TestRun> lastPassedTest; ///< The last test that passed since the program was started.
  std::deque<InputSequence>
      passedTests;             ///< The most recent passed tests, which are searched for the cause of a bad exit code.
  bool needsOnlyReset = false; ///< True if the program still replies, so that it needs only a reset and no restart.
};

} // namespace

/// Records a completed test as passed or failed. A mismatch counts only if validating the test's whole log confirms it.
void TestCampaign::recordOutcome(TestRun trial) {
  ++result.testCount;
  result.callCount += trial.sentInputs.size();
  trial.checkStepsAfterLastReply();
  if (trial.hasPassedSoFar() && context.options.coverage)
    validateTestLog(trial);
  if (trial.hasPassedSoFar() ||
      (trial.reason.empty() && validateTestLog(trial).answer == LogResult::Answer::Accepted)) {
    if (passedTests.size() == tuning::MaxRememberedPassedTests)
      passedTests.pop_front();
    passedTests.push_back(trial.sentInputs);
    lastPassedTest.emplace(std::move(trial)).answer = DriveResult::Answer::Passed;
  } else if (trial.sentInputs.empty() && lastPassedTest) {
    failingTest.emplace(std::move(*lastPassedTest)).adoptResetFailureOf(trial);
  } else {
    failingTest = std::move(trial);
  }
}

/// Tests each transition, followed by input sequences that distinguish its target from other states. Each pass tries
/// only one sequence per transition, so that all transitions are covered before the limit on calls is reached.
void TestCampaign::testTransitions() {
  uint64_t share = options.maxCalls / 2;
  TestPlan plan(context, inputs, std::min(share / tuning::CallsPerTransitionTest, tuning::MaxTestPlanTransitions));
  result.stateCount = plan.stateCount();
  result.transitionCount = plan.edges.size();
  std::vector<const TestPlan::Edge *> pending;
  append_range(pending, make_pointer_range(plan.edges));
  for (size_t pass = 0; !pending.empty(); ++pass)
    for (const TestPlan::Edge *edge : std::exchange(pending, {})) {
      if (failingTest || result.callCount >= share)
        return;
      TestRun trial = beginTest();
      InputSequence path = plan.pathThrough(*edge);
      trial.sendAll(path);
      result.testedTransitionCount += pass == 0 && trial.sentInputs == path;
      ArrayRef<InputSequence> identifyingSuffixes =
          trial.replyShowsFullState ? ArrayRef<InputSequence>() : plan.identifyingSuffixes(edge->to);
      if (pass < identifyingSuffixes.size())
        trial.sendAll(identifyingSuffixes[pass]);
      if (pass + 1 < identifyingSuffixes.size())
        pending.push_back(edge);
      recordOutcome(std::move(trial));
    }
}

/// Runs one random test. Each test draws its own length and its own weights for actions and values, so that some tests
/// fill a queue, and others keep using one key.
void TestCampaign::runRandomTest() {
  std::map<const NamedAction *, double> ofAction;
  std::map<int64_t, double> ofValue;
  auto liking = [&](double &known) { return known = known != 0 ? known : 1 << 2 * (random() % 3); };
  auto isPicked = [&](double weight, double &sum) {
    return std::ldexp(random() >> 11, -53) * (sum += weight) < weight;
  };
  TestRun trial = beginTest();
  for (uint64_t left = std::min(tuning::MinRandomTestCalls << random() % tuning::RandomTestLengthChoices,
                                options.maxCalls - result.callCount);
       left > 0 && !trial.allowedInputs().empty(); --left) {
    SmallMapVector<const NamedAction *, std::pair<TestInputId, double>, 16> picks;
    for (TestInputId input : trial.allowedInputs()) {
      double weight = 1;
      for (int64_t value : ArrayRef(inputs.argumentsOf(input)).take_front(tuning::WeightedTestArguments))
        weight *= liking(ofValue[value]);
      if (auto &[pick, sum] = picks[&inputs.actionOf(input)]; isPicked(weight, sum))
        pick = input;
    }
    TestInputId chosen = 0;
    double sum = 0;
    for (const auto &[action, pick] : picks)
      if (isPicked(liking(ofAction[action]), sum))
        chosen = pick.first;
    trial.send(chosen);
  }
  recordOutcome(std::move(trial));
}

void TestCampaign::checkExitCode() {
  constexpr StringRef Stays = "the program has not ended at the end of its input, so its exit code was not checked";
  if (failingTest || !lastPassedTest)
    return;
  if (!lastPassedTest->awaitExit() && !is_contained(result.notes, Stays))
    result.notes.emplace_back(Stays);
  if (!lastPassedTest->hasPassedSoFar())
    failingTest = lastPassedTest;
  lastPassedTest.reset();
}

Error TestCampaign::repeatSavedTest(const SavedTest &test) {
  if (Error error = adapter.restart())
    return error;
  TestRun trial = beginTest();
  for (const SavedTest::Call &call : test.calls) {
    if (!trial.hasPassedSoFar())
      break;
    if (!trial.acceptsInput(call.input, /*mayFail=*/test.isCounterexample))
      return problem(call.locationText + ": the model does not take " +
                     describeCall(inputs.actionOf(call.input), inputs.argumentsOf(call.input)) +
                     " after the replies so far");
    trial.send(call.input);
  }
  recordOutcome(std::move(trial));
  if (!failingTest && test.endsInReset)
    lastPassedTest->reset();
  checkExitCode();
  return Error::success();
}

Error TestCampaign::repeatSavedTests() {
  Expected<std::vector<SavedTest>> tests = readSavedTests(options.repeatFile, context, inputs);
  if (!tests)
    return tests.takeError();
  // Only the inputs of the saved tests are used, so unread fields in them must not make the result "unknown".
  context.parser.statistics = {};
  for (const SavedTest &test : *tests)
    if (Error error = failingTest ? Error::success() : repeatSavedTest(test))
      return error;
  return Error::success();
}

bool TestCampaign::failsAgain(const InputSequence &test) {
  if (!needsOnlyReset && errorToBool(adapter.restart()))
    return false;
  TestRun trial = beginTest();
  trial.sendAll(test);
  trial.checkStepsAfterLastReply();
  if (failingTest->endsInReset)
    trial.reset();
  if (failingTest->endsInExit)
    trial.awaitExit();
  // After a failed reset, the next test cannot rely on a reset either, and needs a restart.
  needsOnlyReset = !trial.endsInExit &&
                   (trial.hasPassedSoFar() || (trial.answer == DriveResult::Answer::Differs && !trial.endsInReset));
  if (trial.answer != failingTest->answer)
    return false;
  failingTest = std::move(trial);
  return true;
}

/// Shrinks the failing test by removing ever smaller chunks of inputs. Each hang costs a whole timeout, so shrinking
/// stops after a few hangs.
void TestCampaign::shrinkFailingTest() {
  // The last input cannot be removed if it is the one that failed.
  auto removable = [&] {
    return failingTest->sentInputs.size() -
           !(failingTest->sentInputs.empty() || failingTest->endsInReset || failingTest->endsInExit);
  };
  unsigned hangs = 0;
  uint64_t calls = 0, mostCalls = std::max(options.maxCalls, tuning::MinCallsForShrinking);
  for (size_t before = SIZE_MAX;
       std::exchange(before, failingTest->sentInputs.size()) != failingTest->sentInputs.size();)
    for (size_t piece = bit_floor(before); piece > 0; piece /= 2)
      for (size_t first = 0;
           first + piece <= removable() && hangs < tuning::MaxHangsWhileShrinking && calls < mostCalls;) {
        if (context.lowering.theBudget().exceeded() != Budget::Limit::None)
          return;
        InputSequence test = ArrayRef(failingTest->sentInputs).take_front(first);
        append_range(test, drop_begin(failingTest->sentInputs, first + piece));
        calls += test.size();
        if (failsAgain(test))
          hangs += failingTest->answer == DriveResult::Answer::Hangs;
        else
          first += std::max<size_t>(piece / 2, 1);
      }
}

/// Bisects the passed tests for one that causes the bad exit code on its own, for example by a memory leak.
void TestCampaign::findCauseOfExit() {
  auto exitsBadly = [&](size_t first, size_t end) {
    if (errorToBool(adapter.restart()))
      return false;
    TestRun trial = beginTest();
    for (size_t test = first; test < end && trial.hasPassedSoFar(); ++test) {
      trial.sendAll(passedTests[test]);
      if (trial.hasPassedSoFar())
        trial = beginTest();
    }
    trial.awaitExit();
    return trial.answer == DriveResult::Answer::Dies;
  };
  if (failsAgain({})) {
    result.notes.emplace_back("it does so even if it is sent nothing but a reset");
    return;
  }
  if (failsAgain(passedTests.back()))
    return;
  size_t first = 0, end = passedTests.size();
  while (end - first > 1 && context.lowering.theBudget().exceeded() == Budget::Limit::None) {
    size_t middle = (first + end) / 2;
    (exitsBadly(first, middle) ? end : first) = middle;
  }
  if (failsAgain(passedTests[first]))
    return;
  failingTest->endsInReset = true;
  if (failsAgain(passedTests[first]))
    return;
  failingTest->sentInputs.clear();
  failingTest->log.clear();
  result.notes.emplace_back("no single test was found that causes this");
}

/// Reproduces the failure in a new process and shrinks it, since a saved test must fail on its own.
void TestCampaign::reproduceAndShrink() {
  auto failsAlone = [&] {
    needsOnlyReset = false;
    return failsAgain(InputSequence(failingTest->sentInputs));
  };
  if (!failsAlone()) {
    if (context.lowering.theBudget().exceeded() != Budget::Limit::None)
      return;
    result.notes.emplace_back(
        "the test did not fail again in a new process: it depends on timing, or the reset leaves something behind");
    return;
  }
  TestRun whole = *failingTest;
  shrinkFailingTest();
  if (failingTest->sentInputs.size() < whole.sentInputs.size() &&
      (failingTest->answer == DriveResult::Answer::Hangs || failsAlone()))
    result.notes.push_back("the test was shortened from " + countWithNoun(whole.sentInputs.size(), "call"));
  else
    failingTest = std::move(whole);
}

Expected<DriveResult> TestCampaign::run() {
  result.system = context.options.system;
  if (context.stepper.initialRows().empty() ||
      none_of(context.rules.stepRules, [&](const StepRule &rule) { return inputs.isTestInput(rule); }))
    return problem("'" + result.system +
                   "' takes no inputs: it needs an operation that no component calls, or a channel that none writes");
  if (options.repeatFile.empty()) {
    if (Error error = adapter.restart())
      return error;
    testTransitions();
    while (!failingTest && result.callCount < options.maxCalls && result.testCount <= 2 * result.callCount)
      runRandomTest();
    checkExitCode();
    if (failingTest && failingTest->endsInExit && failingTest->answer == DriveResult::Answer::Dies)
      findCauseOfExit();
    if (failingTest && !failingTest->sentInputs.empty() && failingTest->answer != DriveResult::Answer::Unknown)
      reproduceAndShrink();
  } else if (Error error = repeatSavedTests()) {
    return error;
  }
  if (!failingTest && result.callCount == 0)
    return problem("there was no input to send, so nothing was tested");
  if (!failingTest) {
    result.reason = context.parser.statistics.possibleMisreading ? context.parser.statistics.possibleMisreading->reason
                                                                 : partialCheckReason(context);
    result.answer = result.reason.empty() ? DriveResult::Answer::Passed : DriveResult::Answer::Unknown;
    return result;
  }
  result.answer = failingTest->answer;
  result.reason = failingTest->reason;
  if (result.answer != DriveResult::Answer::Unknown)
    result.failingTestLog = failingTest->log;
  if (result.reason.empty()) {
    result.reason = result.explanation.emplace(validateTestLog(*failingTest)).reason;
    if (result.explanation->exitCode() != ExitCode::Failure)
      result.answer = DriveResult::Answer::Unknown;
  }
  return result;
}

Expected<DriveResult> drive(Follower &follower, Adapter &adapter, const DriveOptions &options) {
  return TestCampaign(follower, adapter, options).run();
}

} // namespace tenon::logs
