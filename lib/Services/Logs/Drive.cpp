//===- Drive.cpp - Testing a program against the model --------------------===//

#include "tenon/Services/Logs/Drive.h"

#include "LogReader.h"
#include "TestPlan.h"
#include "Trial.h"

#include "tenon/Support/Plural.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/MapVector.h"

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
  Trial begin() { return {subject, inputs, adapter}; }
  LogResult judge(const Trial &trial) { return follower.follow(LogSource{options.testName, trial.log}); }
  void finish(Trial trial);
  void testTransitions();
  void testRandomly();
  Error repeat();
  bool failsAgain(const Test &test);
  void shorten();
  void isolate();

  Follower &follower;
  Subject &subject;
  Adapter &adapter;
  const DriveOptions &options;
  Inputs inputs;
  std::mt19937_64 random;
  DriveResult result;
  std::optional<Trial> failure;
  bool isSound = false; ///< The program still replies, so that a reset is enough.
};

} // namespace

/// A difference counts only if the search of the whole log confirms it.
void Campaign::finish(Trial trial) {
  ++result.tests;
  result.calls += trial.sent.size();
  if (trial.passes() && subject.options.coverage)
    judge(trial);
  if (!trial.passes() && (!trial.reason.empty() || judge(trial).answer != LogResult::Answer::Run))
    failure = std::move(trial);
}

/// Each round gives each transition one more identifier, so that all get some if the calls run out.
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
      Trial trial = begin();
      Test way = plan.wayThrough(*edge);
      trial.sendAll(way);
      result.tested += round == 0 && trial.sent == way;
      ArrayRef<Test> identifiers = trial.showsState ? ArrayRef<Test>() : plan.identifiers(edge->to);
      if (round < identifiers.size())
        trial.sendAll(identifiers[round]);
      if (round + 1 < identifiers.size())
        pending.push_back(edge);
      finish(std::move(trial));
    }
}

/// Each run has its own length, and its own liking for actions and values. So some fill a queue, and some use one key.
void Campaign::testRandomly() {
  constexpr uint64_t ShortestRun = 8, Doublings = 8, LikedArguments = 4;
  std::map<const NamedAction *, double> ofAction;
  std::map<int64_t, double> ofValue;
  auto liking = [&](double &known) { return known = known != 0 ? known : 1 << 2 * (random() % 3); };
  auto isPicked = [&](double weight, double &sum) {
    return std::ldexp(random() >> 11, -53) * (sum += weight) < weight;
  };
  Trial trial = begin();
  for (uint64_t left = std::min(ShortestRun << random() % Doublings, options.calls - result.calls);
       left > 0 && !trial.offers().empty(); --left) {
    SmallMapVector<const NamedAction *, std::pair<Input, double>, 16> picks;
    for (Input input : trial.offers()) {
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

Error Campaign::repeat() {
  LogResult read;
  LogSource source{options.repeat};
  LogReader reader(source, subject.parser, read);
  Trial trial = begin();
  while (std::optional<Event> event = trial.passes() ? reader.next() : std::nullopt) {
    const auto *way = find_if(event->ways, [&](const Event::Way &one) {
      return inputs.isSent(subject.rules.all[one.reading->rules.front()]);
    });
    if (way == event->ways.end())
      continue;
    Input input = inputs.numberOf(*way->reading->action, way->message);
    if (event->ways.size() > 1 || is_contained(inputs.argumentsOf(input), Open))
      reader.fail("an input that is to be sent needs all its values");
    else if (!trial.takes(input))
      reader.fail("the model does not take " + event->text() + " after the replies so far");
    else
      trial.send(input);
  }
  if (const std::optional<PlacedDiagnostic> &error = read.error)
    return problem((error->file.empty() ? "" : error->file + ":" + std::to_string(error->begin.line) + ": ") +
                   error->message);
  finish(std::move(trial));
  return Error::success();
}

bool Campaign::failsAgain(const Test &test) {
  if (!isSound && errorToBool(adapter.restart()))
    return false;
  Trial trial = begin();
  trial.sendAll(test);
  isSound = trial.passes() || trial.answer == DriveResult::Answer::Differs;
  if (trial.answer != failure->answer)
    return false;
  failure = std::move(trial);
  return true;
}

/// Leaves out ever smaller pieces. Each hang takes a whole time limit, so only a few are waited for.
void Campaign::shorten() {
  constexpr unsigned MaxHangs = 3;
  constexpr uint64_t FewCalls = 10'000;
  unsigned hangs = 0;
  uint64_t calls = 0, mostCalls = std::max(options.calls, FewCalls);
  for (size_t before = SIZE_MAX; std::exchange(before, failure->sent.size()) != failure->sent.size();)
    for (size_t piece = bit_floor(before); piece > 0; piece /= 2)
      for (size_t first = 0; first + piece < failure->sent.size() && hangs < MaxHangs && calls < mostCalls;) {
        if (subject.lowering.theBudget().exceeded() != Budget::Limit::None)
          return;
        Test test = ArrayRef(failure->sent).take_front(first);
        append_range(test, drop_begin(failure->sent, first + piece));
        calls += test.size();
        if (failsAgain(test))
          hangs += failure->answer == DriveResult::Answer::Hangs;
        else
          first += std::max<size_t>(piece / 2, 1);
      }
}

/// What is saved has to fail in a new process.
void Campaign::isolate() {
  auto failsAlone = [&] {
    isSound = false;
    return failsAgain(Test(failure->sent));
  };
  if (!failsAlone()) {
    if (subject.lowering.theBudget().exceeded() != Budget::Limit::None)
      return;
    result.notes.emplace_back(
        "the test did not fail again in a new process: it depends on timing, or the reset leaves something behind");
    return;
  }
  Trial whole = *failure;
  shorten();
  if (failure->sent.size() < whole.sent.size() && (failure->answer == DriveResult::Answer::Hangs || failsAlone()))
    result.notes.push_back("the test was shortened from " + countOf(whole.sent.size(), "call"));
  else
    failure = std::move(whole);
}

Expected<DriveResult> Campaign::run() {
  result.system = subject.options.system;
  if (subject.stepper.initialRows().empty() ||
      none_of(subject.rules.all, [&](const StepRule &rule) { return inputs.isSent(rule); }))
    return problem("'" + result.system +
                   "' takes no inputs: it needs an operation that no component calls, or a channel that none writes");
  if (Error error = adapter.restart())
    return error;
  if (options.repeat.empty()) {
    testTransitions();
    while (!failure && result.calls < options.calls && result.tests <= 2 * result.calls)
      testRandomly();
    if (failure && !failure->sent.empty() && failure->answer != DriveResult::Answer::Unknown)
      isolate();
  } else if (Error error = repeat()) {
    return error;
  }
  if (!failure && result.calls == 0)
    return problem("there was no input to send, so nothing was tested");
  if (!failure) {
    append_range(result.notes, subject.strayInvariants);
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
