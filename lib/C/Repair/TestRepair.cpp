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
  explicit BranchRecorder(const Program &program) : taken(2 * program.stmts.size()) {}
  void decided(StmtId statement, bool value) override { taken[2 * size_t(statement) + value] = true; }
  std::vector<bool> taken;
};

class TestSearch {
public:
  /// In `allTests`, the generated tests must come after the user's.
  TestSearch(CFrontend &frontend, ArrayRef<ProgramTest> allTests, bool isExactOutput,
             const ReadingOptions &readingOptions, const MutationRepairOptions &repairOptions, const Budget &runBudget)
      : original(frontend), files(sourceFilesOf(frontend)), tests(allTests), given(tests.take_until(isVaried).size()),
        isExact(isExactOutput), oddities(countSuspiciousCode(frontend)), reading(readingOptions),
        options(repairOptions), budget(runBudget) {}

  TestRepairResult run();

private:
  struct Version : TestRepairResult::Repair {
    unsigned rarity = 0;
    size_t passed = 0;
    double progress = 0; ///< The sum over all tests of the fraction of the output that is correct.
  };
  struct Trial {
    Outcome outcome;
    size_t missing = 0; ///< The number of expected characters that were not printed.

    bool passes() const { return outcome.kind == Outcome::Kind::Finished && missing == 0; }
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
    std::vector<Trial> trials;
    std::vector<uint64_t> steps; ///< The initial step limit of a candidate for each test.
    /// The order in which to run the tests: the user's, then the generated ones. Within each group, a test that rejects a candidate moves to the front.
    std::vector<size_t> order;
    std::vector<const ProgramTest *> failing;
    DenseSet<TakenBranch> missed; ///< The branches that some failing test never takes, so an edit within them cannot fix it.
  };
  enum class Answer { Passes, Fails, Unfinished };

  static constexpr uint64_t FewSteps = 20'000, MostSteps = 200'000'000, Patience = 50;
  /// The number of repairs to show if the user does not choose one.
  static constexpr size_t Promising = 6, Shown = 5;
  static constexpr size_t Compared = 50; ///< The most repairs to rank, since weak tests allow any number.

  static bool isVaried(const ProgramTest &test) { return test.name.empty(); }
  bool isLate() { return (result.limit = budget.exceeded()) != Budget::Limit::None; }
  /// Parses a version. Returns null if it has an error, or a new pointer conversion that lacks a required cast.
  std::unique_ptr<CFrontend> read(const Version &version) const {
    std::unique_ptr<CFrontend> frontend = readProgram(files, version.texts, reading, original.program().isMath);
    return frontend && frontend->program().missingCasts <= original.program().missingCasts ? std::move(frontend)
                                                                                           : nullptr;
  }
  RunOptions runOptions(StringRef input, uint64_t steps, std::function<bool(char)> output) const {
    return {NoBound, reading.checkBounds, steps, reading.checkUndefined, LoopIterations(), input, std::move(output)};
  }
  Trial attempt(Runner &runner, const ProgramTest &test, uint64_t steps, RunObserver *observer = nullptr) const;
  std::string failureOf(const ProgramTest &test, const Trial &trial) const;
  void describeWhiteSpace(const Program &program, StringRef subject);
  std::optional<std::string> outputOf(Runner &runner, StringRef input, uint64_t &steps) const;
  Baseline survey(const Program &program);
  void describe(const Baseline &baseline);
  static Version edited(Version version, const MistakeEdit &edit);
  Answer examine(const Version &version, Baseline &baseline, uint64_t patience);
  void search(const Version &base, ArrayRef<MistakeEdit> edits, Baseline &baseline);
  void keepPromising(const Version &base, ArrayRef<MistakeEdit> edits, const Baseline &baseline,
                     std::vector<Version> &best);
  void rank();

  CFrontend &original;
  std::vector<SourceFile> files;
  ArrayRef<ProgramTest> tests;
  size_t given; ///< The number of the user's tests, which precede the generated ones.
  bool isExact;
  size_t oddities;
  const ReadingOptions &reading;
  const MutationRepairOptions &options;
  const Budget &budget;
  TestRepairResult result;
  std::vector<Version> repairs;
  std::vector<Version> oddRepairs; ///< Repairs that add code a compiler would warn about, used only if there are no others.
  std::set<uint64_t> examined, measured;
  bool hasLackedMemory = false; ///< True if a possibly correct candidate ran out of memory.
  Stopwatch watch;

  static bool isNew(const Version &version, std::set<uint64_t> &known) {
    return known.insert(xxh3_64bits(join(version.texts, ""))).second;
  }
};

} // namespace

//===----------------------------------------------------------------------===//
// Running tests
//===----------------------------------------------------------------------===//

TestSearch::Trial TestSearch::attempt(Runner &runner, const ProgramTest &test, uint64_t steps,
                                      RunObserver *observer) const {
  OutputMatcher matcher{isExact ? test.exactOutput : test.output, isExact};
  Trial trial{runner.run({}, runOptions(test.input, steps, std::ref(matcher)), Substitution(), {}, observer)};
  trial.missing = matcher.rest.size();
  // Tolerate rounding differences on a generated test, since two correct programs may round differently on its input.
  if (trial.outcome.kind == Outcome::Kind::WrongOutput && isVaried(test) && !isExact &&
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

TestSearch::Baseline TestSearch::survey(const Program &program) {
  constexpr uint64_t StepsForCharacter = 200, Growth = 4;
  Baseline baseline;
  Runner runner(program, budget);
  uint64_t most = &program == &original.program() ? MostSteps : MostSteps / Patience;
  for (size_t test = 0; test < tests.size() && !isLate(); ++test) {
    BranchRecorder recorder(program);
    uint64_t least = FewSteps + StepsForCharacter * (tests[test].input.size() + tests[test].output.size()) +
                     tests[test].steps,
             steps = least;
    Trial trial = attempt(runner, tests[test], steps, &recorder);
    while (trial.needsMoreSteps() && steps < most && !isLate()) {
      steps = std::min(Growth * steps, most);
      trial = attempt(runner, tests[test], steps, &recorder);
    }
    // After one run that seems not to terminate, lower the step limit for the remaining tests.
    if (trial.isUnfinished() && !trial.isUndecided())
      most = Patience * FewSteps;
    baseline.trials.push_back(trial);
    baseline.steps.push_back(trial.isUnfinished() ? least : least + Growth * trial.outcome.steps);
    baseline.order.push_back(test);
    if (trial.passes())
      continue;
    baseline.failing.push_back(&tests[test]);
    // Combine the branches by location, since all statements from one macro use share theirs.
    DenseMap<TakenBranch, bool> isTaken;
    for (auto [id, statement] : enumerate(program.stmts))
      for (unsigned value : {0, 1})
        if (statement.range.isValid() && (statement.kind == StmtKind::If || statement.kind == StmtKind::Loop))
          isTaken[{statement.range.Start.getPointer(), value}] |= recorder.taken[2 * id + value];
    for (const auto &entry : isTaken)
      if (!entry.second)
        baseline.missed.insert(entry.first);
  }
  auto key = [&](size_t test) {
    return std::tuple(test >= given, baseline.trials[test].passes(), baseline.steps[test]);
  };
  stable_sort(baseline.order, [&](size_t a, size_t b) { return key(a) < key(b); });
  return baseline;
}

/// Runs the program on `input`, and returns its output if it finishes normally within half of `steps`. Subtracts the steps taken from `steps`.
std::optional<std::string> TestSearch::outputOf(Runner &runner, StringRef input, uint64_t &steps) const {
  std::string output;
  Outcome outcome = runner.run({}, runOptions(input, steps / 2, appendingTo(output)));
  steps -= std::min(steps, outcome.steps);
  return outcome.kind == Outcome::Kind::Finished ? std::optional(output) : std::nullopt;
}

//===----------------------------------------------------------------------===//
// Remarks
//===----------------------------------------------------------------------===//

std::string TestSearch::failureOf(const ProgramTest &test, const Trial &trial) const {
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
           (trial.outcome.isUndefined() && !reading.checkBounds ? " (--undefined=ignore allows it)" : "");
  Runner(original.program(), budget)
      .run({}, runOptions(test.input, Patience * FewSteps + trial.outcome.steps, appendingTo(output)));
  return name + describeDifference(output, test, isExact);
}

void TestSearch::describe(const Baseline &baseline) {
  result.differing = static_cast<size_t>(count_if(make_pointee_range(baseline.failing), isVaried));
  result.failing = baseline.failing.size() - result.differing;
  result.unfinished = static_cast<size_t>(count_if(baseline.trials, std::mem_fn(&Trial::isUnfinished)));
  if (baseline.failing.empty())
    return;
  std::string how = result.failing ? formatv("fails {0} of {1}", result.failing, countOf(given, "test")).str()
                                   : "passes the tests, but differs from the reference on " +
                                         countOf(result.differing, "varied input");
  if (none_of(baseline.trials, std::mem_fn(&Trial::fails)))
    how = "may be right, but Tenon cannot run it on " + countOf(baseline.failing.size(), "input");
  size_t first = baseline.order[result.failing ? 0 : given];
  result.remarks.push_back("the program " + how + "; " + failureOf(tests[first], baseline.trials[first]));
}

/// Adds a remark if a program passes the tests only because trailing white space is ignored.
void TestSearch::describeWhiteSpace(const Program &program, StringRef subject) {
  Runner runner(program, budget);
  for (const ProgramTest &test : tests.take_front(isExact ? 0 : given))
    if (uint64_t steps = MostSteps; !isLate())
      if (auto output = outputOf(runner, test.input, steps); output && *output != test.exactOutput)
        return result.remarks.push_back(formatv("{0} would fail with --exact-output; {1}: {2}", subject, test.name,
                                                describeDifference(*output, test, true)));
}

//===----------------------------------------------------------------------===//
// The search
//===----------------------------------------------------------------------===//

TestSearch::Version TestSearch::edited(Version version, const MistakeEdit &edit) {
  std::string &text = version.texts[edit.file];
  const SourceEdit &first = edit.parts.front();
  size_t offset = first.length ? text.find_first_not_of("\r\n", first.offset) : first.offset;
  version.lines.emplace_back(edit.file, StringRef(text).take_front(offset).count('\n') + 1);
  text = applyEdits(text, edit.parts);
  version.rarity += edit.rarity;
  return version;
}

/// Runs a candidate on the tests, and records it as a repair if it passes all. Many candidates never terminate, so a test that hits its step limit is rerun with a higher one only if the candidate has fixed another test and failed none.
TestSearch::Answer TestSearch::examine(const Version &version, Baseline &baseline, uint64_t patience) {
  std::unique_ptr<CFrontend> frontend = read(version);
  if (!frontend)
    return Answer::Fails;
  ++result.statistics.candidates;
  Runner runner(frontend->program(), budget);
  std::vector<size_t> slow;
  bool hasMended = false;
  for (auto test = baseline.order.begin(); test != baseline.order.end(); ++test) {
    Trial trial = attempt(runner, tests[*test], std::min(patience * baseline.steps[*test], MostSteps));
    hasLackedMemory |= trial.outcome.lacksMemory;
    if (isLate() || (trial.isUnfinished() && !hasMended))
      return Answer::Unfinished;
    if (trial.isUnfinished()) {
      slow.push_back(*test);
    } else if (!trial.passes()) {
      ++result.statistics.refutedByRuns;
      auto first = baseline.order.begin() + static_cast<ptrdiff_t>(*test < given ? 0 : given);
      if (baseline.steps[*test] <= 2 * baseline.steps[*first])
        std::rotate(first, test, test + 1);
      return Answer::Fails;
    }
    hasMended |= !baseline.trials[*test].passes();
  }
  for (size_t test : slow)
    if (Trial trial = attempt(runner, tests[test], std::min(Patience * patience * baseline.steps[test], MostSteps));
        isLate() || !trial.passes())
      return trial.isUnfinished() ? Answer::Unfinished : Answer::Fails;
  if (repairs.empty() && oddRepairs.empty())
    result.statistics.secondsToFirst = watch.seconds();
  (countSuspiciousCode(*frontend) > oddities ? oddRepairs : repairs).push_back(version);
  return Answer::Passes;
}

void TestSearch::search(const Version &base, ArrayRef<MistakeEdit> edits, Baseline &baseline) {
  result.statistics.mutations += edits.size();
  // Stop once the edits are much rarer than those of a known repair, since their repairs would not rank among the best.
  auto isOver = [&](unsigned rarity) {
    return isLate() || repairs.size() >= std::max(Compared, options.maxRepairs) ||
           (!repairs.empty() &&
            (options.maxRepairs == 1 || (options.maxRepairs <= Shown && rarity > repairs.front().rarity + 2)));
  };
  std::vector<Version> unfinished;
  for (const MistakeEdit &edit : edits) {
    if (isOver(base.rarity + edit.rarity))
      break;
    if (baseline.missed.contains(edit.branch))
      continue;
    Version version = edited(base, edit);
    if (isNew(version, examined) && examine(version, baseline, 1) == Answer::Unfinished &&
        version.rarity <= MistakeEdit::Occasional)
      unfinished.push_back(std::move(version));
  }
  // If the program passes no test, its step counts say nothing about how long a correct run takes.
  bool isUnmeasured = all_of(ArrayRef(baseline.trials).take_front(given), std::not_fn(&Trial::passes));
  for (const Version &version : unfinished)
    if (base.lines.empty() && repairs.empty() && !isLate())
      examine(version, baseline,
              isUnmeasured && version.rarity == MistakeEdit::Typical ? Patience * Patience : Patience);
}

/// Adds the edited versions of `base` whose test results are new to `best`, and keeps only the highest scoring ones there, as bases for a further edit.
void TestSearch::keepPromising(const Version &base, ArrayRef<MistakeEdit> edits, const Baseline &baseline,
                               std::vector<Version> &best) {
  constexpr size_t MostTests = 20;
  std::vector<size_t> chosen = ArrayRef(baseline.order).take_front(std::min(given, MostTests)).vec();
  append_range(chosen, ArrayRef(baseline.order).drop_front(given).take_front(MostTests));
  using Conduct = std::vector<std::tuple<Outcome::Kind, size_t, std::string>>;
  auto record = [](Conduct &conduct, const Trial &trial) {
    conduct.emplace_back(trial.outcome.kind, trial.missing, trial.outcome.what + trial.outcome.detail);
  };
  Conduct before;
  for (size_t test : chosen)
    record(before, baseline.trials[test]);
  std::set<Conduct> known{before};
  for (const MistakeEdit &edit : edits) {
    if (isLate())
      break;
    Version version = edited(base, edit);
    std::unique_ptr<CFrontend> frontend = isNew(version, measured) ? read(version) : nullptr;
    if (!frontend || countSuspiciousCode(*frontend) > oddities)
      continue;
    Runner runner(frontend->program(), budget);
    Conduct conduct;
    version.passed = 0;
    version.progress = 0;
    for (size_t test : chosen) {
      Trial trial = attempt(runner, tests[test], baseline.steps[test]);
      if (trial.isUnfinished() || isLate())
        break;
      record(conduct, trial);
      version.passed += trial.passes();
      version.progress +=
          1 - double(trial.missing + trial.outcome.isUndefined()) / double(tests[test].output.size() + 1);
    }
    if (conduct.size() == chosen.size() && known.insert(conduct).second)
      best.push_back(std::move(version));
  }
  auto key = [](const Version &version) { return (double(version.passed) + version.progress) / (1 + version.rarity); };
  stable_sort(best, [&](const Version &a, const Version &b) { return key(a) > key(b); });
  best.resize(std::min(best.size(), Promising));
}

//===----------------------------------------------------------------------===//
// Ranking
//===----------------------------------------------------------------------===//

void TestSearch::rank() {
  using Outputs = std::vector<std::optional<std::string>>;
  constexpr size_t Inputs = 100;
  if (repairs.empty())
    repairs = ArrayRef(oddRepairs).take_front(options.maxRepairs == 1 ? 1 : std::max(Compared, options.maxRepairs));
  // Generate inputs on which the repairs may differ. The first repair acts as the reference that reveals the input format.
  std::vector<ProgramTest> varied;
  if (repairs.size() > 1)
    varied = generateTests(read(repairs.front())->program(), tests.take_front(given), {Inputs, reading.checkUndefined},
                           budget);
  auto outputsOf = [&](const Program &program) {
    Runner runner(program, budget);
    Outputs outputs;
    uint64_t steps = MostSteps / Compared;
    for (const ProgramTest &test : varied)
      outputs.push_back(isLate() ? std::nullopt : outputOf(runner, test.input, steps));
    return outputs;
  };
  Outputs before = outputsOf(original.program());
  std::vector<std::tuple<bool, unsigned, size_t, size_t, size_t>> keys;
  std::set<Outputs> known;
  stable_sort(repairs, [](const Version &a, const Version &b) { return a.rarity < b.rarity; });
  for (auto [i, repair] : enumerate(repairs)) {
    Outputs after = outputsOf(read(repair)->program());
    size_t failed = 0, changed = 0;
    for (auto [old, now] : zip(before, after)) {
      failed += !now;
      changed += old != now;
    }
    keys.emplace_back(!known.insert(after).second, repair.rarity, failed, changed, i);
  }
  llvm::sort(keys);
  for (const auto &key : ArrayRef(keys).take_front(options.maxRepairs ? options.maxRepairs : Shown))
    result.repairs.push_back(repairs[std::get<4>(key)]);
}

TestRepairResult TestSearch::run() {
  result.tests = given;
  result.varied = tests.size() - given;
  std::vector<Version> bases(1);
  for (const SourceFile &file : files)
    bases.front().texts.push_back(file.text.str());
  for (size_t size = 1; !bases.empty() && repairs.empty() && oddRepairs.empty(); ++size)
    for (const Version &base : std::exchange(bases, {})) {
      std::unique_ptr<CFrontend> own = size > 1 ? read(base) : nullptr;
      CFrontend &frontend = own ? *own : original;
      Baseline baseline = survey(frontend.program());
      if (size == 1)
        describe(baseline);
      if (none_of(baseline.trials, std::mem_fn(&Trial::fails)) || isLate())
        continue;
      std::vector<MistakeEdit> edits = proposeMistakeEdits(frontend, baseline.failing, options.mutations);
      erase_if(edits, [&](const MistakeEdit &edit) {
        if (is_contained(reading.testFiles, files[edit.file].name))
          return true;
        return size > 1 &&
               (edit.rarity > MistakeEdit::Occasional || base.rarity + edit.rarity > MistakeEdit::SpecialCase);
      });
      auto likely =
          ArrayRef(edits).take_while([](const MistakeEdit &edit) { return edit.rarity <= MistakeEdit::Occasional; });
      search(base, likely, baseline);
      search(base, ArrayRef(edits).drop_front(likely.size()), baseline);
      if (repairs.empty() && oddRepairs.empty() && size != options.maxSize)
        keepPromising(base, likely, baseline, bases);
    }
  rank();
  if (!result.repairs.empty())
    describeWhiteSpace(read({result.repairs.front()})->program(), "repair 1");
  else if (!result.failing && !result.differing)
    describeWhiteSpace(original.program(), "the program");
  if (result.repairs.empty() && hasLackedMemory && result.limit == Budget::Limit::None)
    result.limit = Budget::Limit::Memory;
  result.statistics.seconds = watch.seconds();
  return std::move(result);
}

Expected<TestRepairResult> repairByTests(CFrontend &frontend, ArrayRef<ProgramTest> tests, const TestOptions &testing,
                                         const ReadingOptions &reading, const MutationRepairOptions &options,
                                         const Budget &budget) {
  constexpr size_t Within = 300, Beyond = 150;
  constexpr unsigned NoEdit = 0, CommonEdit = 2, AnyEdit = 3;
  std::vector<ProgramTest> required = tests.vec();
  auto search = [&](CFrontend &program, unsigned level, size_t size) {
    MutationRepairOptions limited = options;
    limited.mutations.level = std::min(options.mutations.level, level);
    limited.maxSize = size;
    return TestSearch(program, required, testing.isExact, reading, limited, budget).run();
  };
  if (!testing.reference)
    return search(frontend, AnyEdit, options.maxSize);
  if (TestRepairResult own = search(*testing.reference, NoEdit, 1); own.failing && own.limit == Budget::Limit::None)
    return problem("'" + sourceFilesOf(*testing.reference).front().name + "' is no reference: " + own.remarks.front());
  auto require = [&](size_t count, bool exceedsTestRanges) {
    VariationOptions variation{count, reading.checkUndefined, testing.seed, exceedsTestRanges};
    append_range(required, generateTests(testing.reference->program(), tests, variation, budget));
  };
  require(Within, false);
  TestRepairResult result = search(frontend, AnyEdit, options.maxSize);
  bool isRight = !result.failing && !result.differing;
  if (!isRight && (result.repairs.empty() || result.repairs.front().lines.size() > 1))
    return result;
  // Also try inputs outside the value ranges of the tests. The exercise may rule these out, so use the result only if a single edit passes them too. If the program has passed everything so far, allow only common edits, and none that adds a special case.
  require(Beyond, true);
  TestRepairResult wider = search(frontend, isRight ? CommonEdit : AnyEdit, 1);
  if (isRight && wider.differing)
    result.remarks.push_back("beyond the range of the tests, which the task may rule out, " + wider.remarks.front());
  return wider.repairs.empty() ? result : wider;
}

} // namespace tenon::seq
