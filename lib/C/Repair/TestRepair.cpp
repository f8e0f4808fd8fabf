//===- TestRepair.cpp - Repairs that pass tests ---------------------------===//

#include "tenon/C/Repair/TestRepair.h"

#include "ExpectedOutput.h"
#include "MistakeEdits.h"
#include "SuspiciousCode.h"
#include "VariedTests.h"

#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Stopwatch.h"

#include "tenon/Support/Plural.h"
#include "tenon/Support/Tuning.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/xxhash.h"

#include <set>

using namespace llvm;

namespace tenon::seq {

namespace {

class BranchRecorder final : public RunObserver {
public:
  explicit BranchRecorder(const Program &program) : isBranchTaken(2 * program.stmts.size()) {}
  void decided(StmtId statement, bool value) override { isBranchTaken[2 * size_t(statement) + value] = true; }
  std::vector<bool> isBranchTaken;
};

class TestRepairSearch {
public:
  /// In `allTests`, the generated tests must come after the user's.
  TestRepairSearch(CFrontend &frontend, ArrayRef<ProgramTest> allTests, bool isExactOutput,
                   const ReadingOptions &readingOptions, const MutationRepairOptions &repairOptions,
                   const Budget &runBudget)
      : original(frontend), files(sourceFilesOf(frontend)), tests(allTests),
        givenTestCount(tests.take_until(isGeneratedTest).size()), comparesAllWhiteSpace(isExactOutput),
        originalSuspiciousCount(countSuspiciousCode(frontend)), readerOptions(readingOptions), options(repairOptions),
        budget(runBudget) {}

  TestRepairResult run();

private:
  struct Version : TestRepairResult::Repair {
    unsigned totalEditRarity = 0;
    size_t passedTestCount = 0;
    double correctOutputScore = 0; ///< The sum over all tests of the fraction of the output that is correct.
  };
  struct TestRun {
    Outcome outcome;
    size_t missingCharacterCount = 0; ///< The number of expected characters that were not printed.

    bool passes() const { return outcome.kind == Outcome::Kind::Finished && missingCharacterCount == 0; }
    bool needsMoreSteps() const { return outcome.kind == Outcome::Kind::StepsExhausted && !outcome.lacksMemory; }
    /// Returns true if the run ended at a limit of Tenon, such as its memory, so the program may still be correct.
    bool isUndecided() const { return outcome.kind == Outcome::Kind::BoundReached || outcome.lacksMemory; }
    bool isUnfinished() const {
      return needsMoreSteps() || isUndecided() || outcome.kind == Outcome::Kind::StackOverflow;
    }
    bool fails() const { return !passes() && !isUndecided(); }
  };
  /// The test results of the program version to which edits are applied.
  struct Baseline {
    std::vector<TestRun> testRuns;
    std::vector<uint64_t> stepLimitOfTest; ///< The initial step limit of a candidate for each test.
    /// The order in which to run the tests: the user's, then the generated ones. Within each group, a test that rejects
    /// a candidate moves to the front.
    std::vector<size_t> testOrder;
    std::vector<const ProgramTest *> failingTests;
    DenseSet<TakenBranch> branchesMissedByAFailure; ///< The branches that some failing test never takes, so an edit
                                                    ///< within them cannot fix it.
  };
  enum class CandidateVerdict { Passes, Fails, Unfinished };

  static constexpr uint64_t MaxStepsPerRun = 200'000'000;
  /// The number of repairs to show if the user does not choose one.
  static constexpr size_t DefaultRepairsShown = 5;

  static bool isGeneratedTest(const ProgramTest &test) { return test.name.empty(); }
  bool isOverBudget() { return (result.exceededLimit = budget.exceeded()) != Budget::Limit::None; }
  /// Parses a version. Returns null if it has an error, or a new pointer conversion that lacks a required cast.
  std::unique_ptr<CFrontend> parseVersion(const Version &version) const {
    std::unique_ptr<CFrontend> frontend =
        readProgram(files, version.fileTexts, readerOptions, original.program().usesUnboundedIntegers);
    return frontend && frontend->program().missingCastCount <= original.program().missingCastCount ? std::move(frontend)
                                                                                                   : nullptr;
  }
  RunOptions runOptions(StringRef input, uint64_t steps, std::function<bool(char)> output) const {
    return {NoBound, readerOptions.checkBounds, steps, readerOptions.checkUndefined, LoopIterations(),
            input,   std::move(output)};
  }
  TestRun runTest(Runner &runner, const ProgramTest &test, uint64_t steps, RunObserver *observer = nullptr) const;
  std::string describeFailure(const ProgramTest &test, const TestRun &trial) const;
  void remarkOnTrailingWhiteSpace(const Program &program, StringRef subject);
  std::optional<std::string> outputOf(Runner &runner, StringRef input, uint64_t &steps) const;
  Baseline measureBaseline(const Program &program);
  void reportBaseline(const Baseline &baseline);
  static Version withEditApplied(Version version, const MistakeEdit &edit);
  CandidateVerdict testCandidate(const Version &version, Baseline &baseline, uint64_t patience);
  void tryEdits(const Version &base, ArrayRef<MistakeEdit> edits, Baseline &baseline);
  void keepPromisingVersions(const Version &base, ArrayRef<MistakeEdit> edits, const Baseline &baseline,
                             std::vector<Version> &best);
  void rankRepairs();

  CFrontend &original;
  std::vector<SourceFile> files;
  ArrayRef<ProgramTest> tests;
  size_t givenTestCount; ///< The number of the user's tests, which precede the generated ones.
  bool comparesAllWhiteSpace;
  size_t originalSuspiciousCount;
  const ReadingOptions &readerOptions;
  const MutationRepairOptions &options;
  const Budget &budget;
  TestRepairResult result;
  std::vector<Version> repairs;
  std::vector<Version>
      suspiciousRepairs; ///< Repairs that add code a compiler would warn about, used only if there are no others.
  std::set<uint64_t> testedVersionHashes, scoredVersionHashes;
  bool hasLackedMemory = false; ///< True if a possibly correct candidate ran out of memory.
  Stopwatch stopwatch;

  static bool insertVersionHash(const Version &version, std::set<uint64_t> &known) {
    return known.insert(xxh3_64bits(join(version.fileTexts, ""))).second;
  }
};

} // namespace

//===----------------------------------------------------------------------===//
// Running tests
//===----------------------------------------------------------------------===//

TestRepairSearch::TestRun TestRepairSearch::runTest(Runner &runner, const ProgramTest &test, uint64_t steps,
                                                    RunObserver *observer) const {
  OutputMatcher matcher{comparesAllWhiteSpace ? test.exactOutput : test.output, comparesAllWhiteSpace};
  TestRun trial{runner.run({}, runOptions(test.input, steps, std::ref(matcher)), Substitution(), {}, observer)};
  trial.missingCharacterCount = matcher.remainingExpected.size();
  // Tolerate rounding differences on a generated test, since two correct programs may round differently on its input.
  if (trial.outcome.kind == Outcome::Kind::WrongOutput && isGeneratedTest(test) && !comparesAllWhiteSpace &&
      StringRef(test.output).contains('.')) {
    uint64_t left = 2 * steps;
    if (auto output = outputOf(runner, test.input, left);
        output && isEqualUpToRounding(trimmedOutput(*output), test.output)) {
      trial = {};
      trial.outcome.steps = 2 * steps - left;
    }
  }
  return trial;
}

TestRepairSearch::Baseline TestRepairSearch::measureBaseline(const Program &program) {
  Baseline baseline;
  Runner runner(program, budget);
  uint64_t most = &program == &original.program() ? MaxStepsPerRun : MaxStepsPerRun / tuning::SlowTestStepFactor;
  for (size_t test = 0; test < tests.size() && !isOverBudget(); ++test) {
    BranchRecorder recorder(program);
    uint64_t least = tuning::BaseStepsPerTestRun +
                     tuning::StepsPerTestCharacter * (tests[test].input.size() + tests[test].output.size()) +
                     tests[test].referenceSteps,
             steps = least;
    TestRun trial = runTest(runner, tests[test], steps, &recorder);
    while (trial.needsMoreSteps() && steps < most && !isOverBudget()) {
      steps = std::min(tuning::TestStepLimitGrowth * steps, most);
      trial = runTest(runner, tests[test], steps, &recorder);
    }
    // After one run that seems not to terminate, lower the step limit for the remaining tests.
    if (trial.isUnfinished() && !trial.isUndecided())
      most = tuning::SlowTestStepFactor * tuning::BaseStepsPerTestRun;
    baseline.testRuns.push_back(trial);
    baseline.stepLimitOfTest.push_back(
        trial.isUnfinished() ? least : least + tuning::TestStepLimitGrowth * trial.outcome.steps);
    baseline.testOrder.push_back(test);
    if (trial.passes())
      continue;
    baseline.failingTests.push_back(&tests[test]);
    // Combine the branches by location, since all statements from one macro use share theirs.
    DenseMap<TakenBranch, bool> isTaken;
    for (auto [id, statement] : enumerate(program.stmts))
      for (unsigned value : {0, 1})
        if (statement.range.isValid() && (statement.kind == StmtKind::If || statement.kind == StmtKind::Loop))
          isTaken[{statement.range.Start.getPointer(), value}] |= recorder.isBranchTaken[2 * id + value];
    for (const auto &entry : isTaken)
      if (!entry.second)
        baseline.branchesMissedByAFailure.insert(entry.first);
  }
  auto key = [&](size_t test) {
    return std::tuple(test >= givenTestCount, baseline.testRuns[test].passes(), baseline.stepLimitOfTest[test]);
  };
  stable_sort(baseline.testOrder, [&](size_t a, size_t b) { return key(a) < key(b); });
  return baseline;
}

/// Runs the program on `input`, and returns its output if it finishes normally within half of `steps`. Subtracts the
/// steps taken from `steps`.
std::optional<std::string> TestRepairSearch::outputOf(Runner &runner, StringRef input, uint64_t &steps) const {
  std::string output;
  Outcome outcome = runner.run({}, runOptions(input, steps / 2, appendingTo(output)));
  steps -= std::min(steps, outcome.steps);
  return outcome.kind == Outcome::Kind::Finished ? std::optional(output) : std::nullopt;
}

//===----------------------------------------------------------------------===//
// Remarks
//===----------------------------------------------------------------------===//

std::string TestRepairSearch::describeFailure(const ProgramTest &test, const TestRun &trial) const {
  std::string name = nameOfTest(test) + ": ", output;
  if (std::string impasse = describeCutOff(original.program(), original.sourceManager(), trial.outcome);
      !impasse.empty())
    return name + impasse;
  if (trial.outcome.lacksMemory)
    return name + budget.describe(Budget::Limit::Memory);
  if (trial.isUnfinished())
    return name + "the program does not end, or takes too long";
  if (trial.outcome.isError() && trial.outcome.kind != Outcome::Kind::WrongOutput)
    return name + describeError(original.program(), original.sourceManager(), trial.outcome) +
           (trial.outcome.isUndefined() && !readerOptions.checkBounds ? " (--undefined=ignore allows it)" : "");
  Runner(original.program(), budget)
      .run({}, runOptions(test.input, tuning::SlowTestStepFactor * tuning::BaseStepsPerTestRun + trial.outcome.steps,
                          appendingTo(output)));
  return name + describeDifference(output, test, comparesAllWhiteSpace);
}

void TestRepairSearch::reportBaseline(const Baseline &baseline) {
  result.differingInputCount =
      static_cast<size_t>(count_if(make_pointee_range(baseline.failingTests), isGeneratedTest));
  result.failingTestCount = baseline.failingTests.size() - result.differingInputCount;
  result.unfinishedRunCount = static_cast<size_t>(count_if(baseline.testRuns, std::mem_fn(&TestRun::isUnfinished)));
  if (baseline.failingTests.empty())
    return;
  std::string how =
      result.failingTestCount
          ? formatv("fails {0} of {1}", result.failingTestCount, countWithNoun(givenTestCount, "test")).str()
          : "passes the tests, but differs from the reference on " +
                countWithNoun(result.differingInputCount, "varied input");
  if (none_of(baseline.testRuns, std::mem_fn(&TestRun::fails)))
    how = "may be right, but Tenon cannot run it on " + countWithNoun(baseline.failingTests.size(), "input");
  size_t first = baseline.testOrder[result.failingTestCount ? 0 : givenTestCount];
  result.remarks.push_back("the program " + how + "; " + describeFailure(tests[first], baseline.testRuns[first]));
}

/// Adds a remark if a program passes the tests only because trailing white space is ignored.
void TestRepairSearch::remarkOnTrailingWhiteSpace(const Program &program, StringRef subject) {
  Runner runner(program, budget);
  for (const ProgramTest &test : tests.take_front(comparesAllWhiteSpace ? 0 : givenTestCount))
    if (uint64_t steps = MaxStepsPerRun; !isOverBudget())
      if (auto output = outputOf(runner, test.input, steps); output && *output != test.exactOutput)
        return result.remarks.push_back(formatv("{0} would fail with --exact-output; {1}: {2}", subject, test.name,
                                                describeDifference(*output, test, true)));
}

//===----------------------------------------------------------------------===//
// The search
//===----------------------------------------------------------------------===//

TestRepairSearch::Version TestRepairSearch::withEditApplied(Version version, const MistakeEdit &edit) {
  std::string &text = version.fileTexts[edit.fileIndex];
  const SourceEdit &first = edit.textEdits.front();
  size_t offset = first.length ? text.find_first_not_of("\r\n", first.offset) : first.offset;
  version.editedLines.emplace_back(edit.fileIndex, StringRef(text).take_front(offset).count('\n') + 1);
  text = applyEdits(text, edit.textEdits);
  version.totalEditRarity += edit.rarity;
  return version;
}

/// Runs a candidate on the tests, and records it as a repair if it passes all. Many candidates never terminate, so a
/// test that hits its step limit is rerun with a higher one only if the candidate has fixed another test and failed
/// none.
TestRepairSearch::CandidateVerdict TestRepairSearch::testCandidate(const Version &version, Baseline &baseline,
                                                                   uint64_t patience) {
  std::unique_ptr<CFrontend> frontend = parseVersion(version);
  if (!frontend)
    return CandidateVerdict::Fails;
  ++result.statistics.candidates;
  Runner runner(frontend->program(), budget);
  std::vector<size_t> slow;
  bool hasMended = false;
  for (auto test = baseline.testOrder.begin(); test != baseline.testOrder.end(); ++test) {
    TestRun trial = runTest(runner, tests[*test], std::min(patience * baseline.stepLimitOfTest[*test], MaxStepsPerRun));
    hasLackedMemory |= trial.outcome.lacksMemory;
    if (isOverBudget() || (trial.isUnfinished() && !hasMended))
      return CandidateVerdict::Unfinished;
    if (trial.isUnfinished()) {
      slow.push_back(*test);
    } else if (!trial.passes()) {
      ++result.statistics.refutedByRuns;
      auto first = baseline.testOrder.begin() + static_cast<ptrdiff_t>(*test < givenTestCount ? 0 : givenTestCount);
      if (baseline.stepLimitOfTest[*test] <= 2 * baseline.stepLimitOfTest[*first])
        std::rotate(first, test, test + 1);
      return CandidateVerdict::Fails;
    }
    hasMended |= !baseline.testRuns[*test].passes();
  }
  for (size_t test : slow)
    if (TestRun trial =
            runTest(runner, tests[test],
                    std::min(tuning::SlowTestStepFactor * patience * baseline.stepLimitOfTest[test], MaxStepsPerRun));
        isOverBudget() || !trial.passes())
      return trial.isUnfinished() ? CandidateVerdict::Unfinished : CandidateVerdict::Fails;
  if (repairs.empty() && suspiciousRepairs.empty())
    result.statistics.secondsToFirstRepair = stopwatch.seconds();
  (countSuspiciousCode(*frontend) > originalSuspiciousCount ? suspiciousRepairs : repairs).push_back(version);
  return CandidateVerdict::Passes;
}

void TestRepairSearch::tryEdits(const Version &base, ArrayRef<MistakeEdit> edits, Baseline &baseline) {
  result.statistics.mutations += edits.size();
  // Stop once the edits are much rarer than those of a known repair, since their repairs would not rank among the best.
  auto isOver = [&](unsigned rarity) {
    return isOverBudget() || repairs.size() >= std::max(tuning::MaxRankedTestRepairs, options.maxRepairs) ||
           (!repairs.empty() && (options.maxRepairs == 1 || (options.maxRepairs <= DefaultRepairsShown &&
                                                             rarity > repairs.front().totalEditRarity + 2)));
  };
  std::vector<Version> unfinished;
  for (const MistakeEdit &edit : edits) {
    if (isOver(base.totalEditRarity + edit.rarity))
      break;
    if (baseline.branchesMissedByAFailure.contains(edit.enclosingBranch))
      continue;
    Version version = withEditApplied(base, edit);
    if (insertVersionHash(version, testedVersionHashes) &&
        testCandidate(version, baseline, 1) == CandidateVerdict::Unfinished &&
        version.totalEditRarity <= MistakeEdit::Occasional)
      unfinished.push_back(std::move(version));
  }
  // If the program passes no test, its step counts say nothing about how long a correct run takes.
  bool isUnmeasured = all_of(ArrayRef(baseline.testRuns).take_front(givenTestCount), std::not_fn(&TestRun::passes));
  for (const Version &version : unfinished)
    if (base.editedLines.empty() && repairs.empty() && !isOverBudget())
      testCandidate(version, baseline,
                    isUnmeasured && version.totalEditRarity == MistakeEdit::VeryCommon
                        ? tuning::SlowTestStepFactor * tuning::SlowTestStepFactor
                        : tuning::SlowTestStepFactor);
}

/// Adds the edited versions of `base` whose test results are new to `best`, and keeps only the highest scoring ones
/// there, as bases for a further edit.
void TestRepairSearch::keepPromisingVersions(const Version &base, ArrayRef<MistakeEdit> edits, const Baseline &baseline,
                                             std::vector<Version> &best) {
  std::vector<size_t> chosen =
      ArrayRef(baseline.testOrder).take_front(std::min(givenTestCount, tuning::MaxTestsToScoreVersion)).vec();
  append_range(chosen,
               ArrayRef(baseline.testOrder).drop_front(givenTestCount).take_front(tuning::MaxTestsToScoreVersion));
  using Conduct = std::vector<std::tuple<Outcome::Kind, size_t, std::string>>;
  auto record = [](Conduct &conduct, const TestRun &trial) {
    conduct.emplace_back(trial.outcome.kind, trial.missingCharacterCount, trial.outcome.what + trial.outcome.detail);
  };
  Conduct before;
  for (size_t test : chosen)
    record(before, baseline.testRuns[test]);
  std::set<Conduct> known{before};
  for (const MistakeEdit &edit : edits) {
    if (isOverBudget())
      break;
    Version version = withEditApplied(base, edit);
    std::unique_ptr<CFrontend> frontend =
        insertVersionHash(version, scoredVersionHashes) ? parseVersion(version) : nullptr;
    if (!frontend || countSuspiciousCode(*frontend) > originalSuspiciousCount)
      continue;
    Runner runner(frontend->program(), budget);
    Conduct conduct;
    version.passedTestCount = 0;
    version.correctOutputScore = 0;
    for (size_t test : chosen) {
      TestRun trial = runTest(runner, tests[test], baseline.stepLimitOfTest[test]);
      if (trial.isUnfinished() || isOverBudget())
        break;
      record(conduct, trial);
      version.passedTestCount += trial.passes();
      version.correctOutputScore +=
          1 - double(trial.missingCharacterCount + trial.outcome.isUndefined()) / double(tests[test].output.size() + 1);
    }
    if (conduct.size() == chosen.size() && known.insert(conduct).second)
      best.push_back(std::move(version));
  }
  auto key = [](const Version &version) {
    return (double(version.passedTestCount) + version.correctOutputScore) / (1 + version.totalEditRarity);
  };
  stable_sort(best, [&](const Version &a, const Version &b) { return key(a) > key(b); });
  best.resize(std::min(best.size(), tuning::MaxVersionsForFurtherEdit));
}

//===----------------------------------------------------------------------===//
// Ranking
//===----------------------------------------------------------------------===//

void TestRepairSearch::rankRepairs() {
  using Outputs = std::vector<std::optional<std::string>>;
  if (repairs.empty())
    repairs = ArrayRef(suspiciousRepairs)
                  .take_front(options.maxRepairs == 1 ? 1 : std::max(tuning::MaxRankedTestRepairs, options.maxRepairs));
  // Generate inputs on which the repairs may differ. The first repair acts as the reference that reveals the input
  // format.
  std::vector<ProgramTest> varied;
  if (repairs.size() > 1)
    varied = generateTests(parseVersion(repairs.front())->program(), tests.take_front(givenTestCount),
                           {tuning::InputsToRankTestRepairs, readerOptions.checkUndefined}, budget);
  auto outputsOf = [&](const Program &program) {
    Runner runner(program, budget);
    Outputs outputs;
    uint64_t steps = MaxStepsPerRun / tuning::MaxRankedTestRepairs;
    for (const ProgramTest &test : varied)
      outputs.push_back(isOverBudget() ? std::nullopt : outputOf(runner, test.input, steps));
    return outputs;
  };
  Outputs before = outputsOf(original.program());
  std::vector<std::tuple<bool, unsigned, size_t, size_t, size_t>> keys;
  std::set<Outputs> known;
  stable_sort(repairs, [](const Version &a, const Version &b) { return a.totalEditRarity < b.totalEditRarity; });
  for (auto [i, repair] : enumerate(repairs)) {
    Outputs after = outputsOf(parseVersion(repair)->program());
    size_t failed = 0, changed = 0;
    for (auto [old, now] : zip(before, after)) {
      failed += !now;
      changed += old != now;
    }
    keys.emplace_back(!known.insert(after).second, repair.totalEditRarity, failed, changed, i);
  }
  llvm::sort(keys);
  for (const auto &key : ArrayRef(keys).take_front(options.maxRepairs ? options.maxRepairs : DefaultRepairsShown))
    result.repairs.push_back(repairs[std::get<4>(key)]);
}

TestRepairResult TestRepairSearch::run() {
  result.givenTestCount = givenTestCount;
  result.generatedInputCount = tests.size() - givenTestCount;
  std::vector<Version> bases(1);
  for (const SourceFile &file : files)
    bases.front().fileTexts.push_back(file.text.str());
  for (size_t size = 1; !bases.empty() && repairs.empty() && suspiciousRepairs.empty(); ++size)
    for (const Version &base : std::exchange(bases, {})) {
      std::unique_ptr<CFrontend> own = size > 1 ? parseVersion(base) : nullptr;
      CFrontend &frontend = own ? *own : original;
      Baseline baseline = measureBaseline(frontend.program());
      if (size == 1)
        reportBaseline(baseline);
      if (none_of(baseline.testRuns, std::mem_fn(&TestRun::fails)) || isOverBudget())
        continue;
      std::vector<MistakeEdit> edits = proposeMistakeEdits(frontend, baseline.failingTests, options.mutations);
      erase_if(edits, [&](const MistakeEdit &edit) {
        if (is_contained(readerOptions.testFiles, files[edit.fileIndex].name))
          return true;
        return size > 1 &&
               (edit.rarity > MistakeEdit::Occasional || base.totalEditRarity + edit.rarity > MistakeEdit::SpecialCase);
      });
      auto likely =
          ArrayRef(edits).take_while([](const MistakeEdit &edit) { return edit.rarity <= MistakeEdit::Occasional; });
      tryEdits(base, likely, baseline);
      tryEdits(base, ArrayRef(edits).drop_front(likely.size()), baseline);
      if (repairs.empty() && suspiciousRepairs.empty() && size != options.maxSize)
        keepPromisingVersions(base, likely, baseline, bases);
    }
  rankRepairs();
  if (!result.repairs.empty())
    remarkOnTrailingWhiteSpace(parseVersion({result.repairs.front()})->program(), "repair 1");
  else if (!result.failingTestCount && !result.differingInputCount)
    remarkOnTrailingWhiteSpace(original.program(), "the program");
  if (result.repairs.empty() && hasLackedMemory && result.exceededLimit == Budget::Limit::None)
    result.exceededLimit = Budget::Limit::Memory;
  result.statistics.seconds = stopwatch.seconds();
  return std::move(result);
}

Expected<TestRepairResult> repairByTests(CFrontend &frontend, ArrayRef<ProgramTest> tests, const TestOptions &testing,
                                         const ReadingOptions &reading, const MutationRepairOptions &options,
                                         const Budget &budget) {
  constexpr unsigned NoEdit = 0, CommonEdit = 2, AnyEdit = 3;
  std::vector<ProgramTest> required = tests.vec();
  auto search = [&](CFrontend &program, unsigned level, size_t size) {
    MutationRepairOptions limited = options;
    limited.mutations.level = std::min(options.mutations.level, level);
    limited.maxSize = size;
    return TestRepairSearch(program, required, testing.comparesAllWhiteSpace, reading, limited, budget).run();
  };
  if (!testing.referenceSolution)
    return search(frontend, AnyEdit, options.maxSize);
  if (TestRepairResult own = search(*testing.referenceSolution, NoEdit, 1);
      own.failingTestCount && own.exceededLimit == Budget::Limit::None)
    return problem("'" + sourceFilesOf(*testing.referenceSolution).front().name +
                   "' is no reference: " + own.remarks.front());
  auto require = [&](size_t count, bool exceedsTestRanges) {
    VariationOptions variation{count, reading.checkUndefined, testing.seed, exceedsTestRanges};
    append_range(required, generateTests(testing.referenceSolution->program(), tests, variation, budget));
  };
  require(tuning::GeneratedTestsWithinRange, false);
  TestRepairResult result = search(frontend, AnyEdit, options.maxSize);
  bool isRight = !result.failingTestCount && !result.differingInputCount;
  if (!isRight && (result.repairs.empty() || result.repairs.front().editedLines.size() > 1))
    return result;
  // Also try inputs outside the value ranges of the tests. The exercise may rule these out, so use the result only if a
  // single edit passes them too. If the program has passed everything so far, allow only common edits, and none that
  // adds a special case.
  require(tuning::GeneratedTestsBeyondRange, true);
  TestRepairResult wider = search(frontend, isRight ? CommonEdit : AnyEdit, 1);
  if (isRight && wider.differingInputCount)
    result.remarks.push_back("beyond the range of the tests, which the task may rule out, " + wider.remarks.front());
  return wider.repairs.empty() ? result : wider;
}

} // namespace tenon::seq
