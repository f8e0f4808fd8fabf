//===- TestRepair.cpp - Repairs that pass tests ---------------------------===//

#include "tenon/CProgram/TestRepair.h"

#include "ExpectedOutput.h"
#include "Oddities.h"
#include "SlipEdits.h"
#include "VariedTests.h"

#include "tenon/CProgram/BoundedChecker.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/xxhash.h"

#include <random>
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
  /// A repair has to pass `required`, in which the varied tests come last. `optional` only says which are better.
  TestSearch(CFrontend &frontend, ArrayRef<ProgramTest> required, ArrayRef<ProgramTest> optional, bool isExactOutput,
             const ReadingOptions &readingOptions, const MutationRepairOptions &repairOptions, const Budget &runBudget)
      : original(frontend), files(sourceFilesOf(frontend)), tests(required), wishes(optional),
        given(tests.take_until(isVaried).size()), isExact(isExactOutput), oddities(countOddities(frontend)),
        reading(readingOptions), options(repairOptions), budget(runBudget) {}

  TestRepairResult run();
  /// What happens in the first test that the program fails; empty if it fails none.
  std::string firstFailure();

private:
  struct Version : TestRepairResult::Repair {
    unsigned rarity = 0;
    size_t passed = 0;
    double progress = 0; ///< Sums up the shares of the outputs that are right.
    bool isOdd = false;  ///< It has more oddities than the original.
    size_t strays = 0;   ///< So many of the wishes fail.

    auto flaws() const { return std::pair(isOdd, strays); }
  };
  struct Trial {
    Outcome outcome;
    size_t missing = 0; ///< So much of the expected output was not written.

    bool passes() const { return outcome.kind == Outcome::Kind::Finished && missing == 0; }
    bool isUnfinished() const { return outcome.kind == Outcome::Kind::StepsExhausted; }
  };
  /// What the version does that is being edited.
  struct Baseline {
    std::vector<Trial> trials;
    std::vector<uint64_t> steps; ///< What a candidate gets for each test at first.
    std::vector<size_t>
        order; ///< Of the given and of the varied tests, the last that has refuted a candidate is the first.
    std::vector<const ProgramTest *> failing;
    DenseSet<TakenBranch> missed; ///< Some failing test does not take them.
  };
  enum class Answer { Passes, Fails, Unfinished };

  static constexpr uint64_t FewSteps = 20'000, MostSteps = 200'000'000, Patience = 50;
  /// So many versions get another edit, and so many repairs are shown unless a number is asked for.
  static constexpr size_t Promising = 6, Shown = 5;
  static constexpr size_t Compared = 50; ///< Weak tests allow any number of repairs.

  static bool isVaried(const ProgramTest &test) { return test.name.empty(); }
  bool isLate() { return (result.limit = budget.exceeded()) != Budget::Limit::None; }
  std::unique_ptr<CFrontend> read(const Version &version) const {
    return readProgram(files, version.texts, reading, original.program().isMath);
  }
  RunOptions runOptions(StringRef input, uint64_t steps, std::function<bool(char)> output) const {
    return {NoBound, reading.checkBounds, steps, reading.checkUndefined, LoopRounds(), input, std::move(output)};
  }
  Trial attempt(Interpreter &interpreter, const ProgramTest &test, uint64_t steps,
                RunObserver *observer = nullptr) const;
  std::vector<std::pair<const ProgramTest *, Trial>> failedWishes(const Program &program);
  std::string failureOf(CFrontend &frontend, const ProgramTest &test, const Trial &trial) const;
  void describeRest(CFrontend &frontend, StringRef subject);
  void noteRuledOut(const Version &version, CFrontend &frontend, const ProgramTest &test, const Trial &trial);
  std::optional<std::string> outputOf(Interpreter &interpreter, StringRef input, uint64_t &steps) const;
  Baseline survey(const Program &program);
  void describe(const Baseline &baseline);
  static Version edited(Version version, const SlipEdit &edit);
  Answer examine(const Version &version, Baseline &baseline, uint64_t patience);
  void search(const Version &base, ArrayRef<SlipEdit> edits, Baseline &baseline);
  void keepPromising(const Version &base, ArrayRef<SlipEdit> edits, const Baseline &baseline,
                     std::vector<Version> &best);
  std::vector<std::string> variedInputs() const;
  void rank();

  CFrontend &original;
  std::vector<SourceFile> files;
  ArrayRef<ProgramTest> tests, wishes;
  size_t given; ///< So many of the tests are not varied.
  bool isExact;
  size_t oddities;
  const ReadingOptions &reading;
  const MutationRepairOptions &options;
  const Budget &budget;
  TestRepairResult result;
  std::vector<Version> repairs;
  size_t ruledOut = 0; ///< So many candidates pass the given tests, but not the varied ones.
  std::string firstRuledOut;
  std::set<uint64_t> examined, measured;
  Stopwatch watch;

  static bool isNew(const Version &version, std::set<uint64_t> &known) {
    return known.insert(xxh3_64bits(join(version.texts, ""))).second;
  }
};

} // namespace

//===----------------------------------------------------------------------===//
// Running tests
//===----------------------------------------------------------------------===//

TestSearch::Trial TestSearch::attempt(Interpreter &interpreter, const ProgramTest &test, uint64_t steps,
                                      RunObserver *observer) const {
  OutputMatcher matcher{isExact ? test.exactOutput : test.output, isExact};
  Trial trial{interpreter.run({}, runOptions(test.input, steps, std::ref(matcher)), Substitution(), {}, observer)};
  trial.missing = matcher.rest.size();
  // Two right formulas round differently now and then, and nobody has chosen the varied inputs so that they do not.
  if (trial.outcome.kind == Outcome::Kind::WrongOutput && isVaried(test) && !isExact &&
      StringRef(test.output).contains('.')) {
    uint64_t left = 2 * steps;
    if (auto output = outputOf(interpreter, test.input, left);
        output && isSameButRounding(trimmedOutput(*output), test.output)) {
      trial = {};
      trial.outcome.steps = 2 * steps - left;
    }
  }
  return trial;
}

std::vector<std::pair<const ProgramTest *, TestSearch::Trial>> TestSearch::failedWishes(const Program &program) {
  Interpreter interpreter(program);
  std::vector<std::pair<const ProgramTest *, Trial>> failed;
  for (const ProgramTest &test : wishes)
    if (!isLate())
      if (Trial trial = attempt(interpreter, test, FewSteps + Patience * test.steps); !trial.passes())
        failed.emplace_back(&test, trial);
  return failed;
}

TestSearch::Baseline TestSearch::survey(const Program &program) {
  constexpr uint64_t StepsForCharacter = 200, Growth = 4;
  Baseline baseline;
  Interpreter interpreter(program);
  uint64_t most = &program == &original.program() ? MostSteps : MostSteps / Patience;
  for (size_t test = 0; test < tests.size() && !isLate(); ++test) {
    BranchRecorder recorder(program);
    uint64_t least = FewSteps + StepsForCharacter * (tests[test].input.size() + tests[test].output.size()) +
                     tests[test].steps,
             steps = least;
    Trial trial = attempt(interpreter, tests[test], steps, &recorder);
    while (trial.isUnfinished() && steps < most && !isLate()) {
      steps = std::min(Growth * steps, most);
      trial = attempt(interpreter, tests[test], steps, &recorder);
    }
    // One long wait for a program that seems not to end is enough.
    if (trial.isUnfinished())
      most = Patience * FewSteps;
    baseline.trials.push_back(trial);
    baseline.steps.push_back(trial.isUnfinished() ? least : least + Growth * trial.outcome.steps);
    baseline.order.push_back(test);
    if (trial.passes())
      continue;
    baseline.failing.push_back(&tests[test]);
    // The statements of one macro begin at the same place.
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

/// Nothing if the run does not end well within half of the steps, from which it takes its own.
std::optional<std::string> TestSearch::outputOf(Interpreter &interpreter, StringRef input, uint64_t &steps) const {
  std::string output;
  Outcome outcome = interpreter.run({}, runOptions(input, steps / 2, [&](char c) {
                                      output += c;
                                      return true;
                                    }));
  steps -= std::min(steps, outcome.steps);
  return outcome.kind == Outcome::Kind::Finished ? std::optional(output) : std::nullopt;
}

//===----------------------------------------------------------------------===//
// Remarks
//===----------------------------------------------------------------------===//

std::string TestSearch::failureOf(CFrontend &frontend, const ProgramTest &test, const Trial &trial) const {
  std::string name = nameOfTest(test) + ": ";
  if (trial.isUnfinished())
    return name + "the program does not end, or takes too long";
  if (trial.outcome.isError() && trial.outcome.kind != Outcome::Kind::WrongOutput)
    return name + describeError(frontend.program(), frontend.sourceManager(), trial.outcome) +
           (trial.outcome.isUndefined() && !reading.checkBounds ? " (--undefined=ignore allows it)" : "");
  std::string output;
  auto keep = [&](char c) {
    output += c;
    return true;
  };
  Interpreter(frontend.program()).run({}, runOptions(test.input, Patience * FewSteps + trial.outcome.steps, keep));
  return name + describeDifference(output, test, isExact);
}

std::string TestSearch::firstFailure() {
  Baseline baseline = survey(original.program());
  return baseline.failing.empty()
             ? ""
             : failureOf(original, tests[baseline.order.front()], baseline.trials[baseline.order.front()]);
}

void TestSearch::describe(const Baseline &baseline) {
  result.differing = static_cast<size_t>(count_if(make_pointee_range(baseline.failing), isVaried));
  result.failing = baseline.failing.size() - result.differing;
  result.unfinished = static_cast<size_t>(count_if(baseline.trials, std::mem_fn(&Trial::isUnfinished)));
  auto failure = [&](size_t test) { return failureOf(original, tests[test], baseline.trials[test]); };
  if (result.failing)
    result.remarks.push_back(formatv("the program fails {0} of {1}; {2}", result.failing, countOf(given, "test"),
                                     failure(baseline.order.front())));
  else if (result.differing)
    result.remarks.push_back(formatv("the program passes {0}, but differs from the reference on {1}; {2}",
                                     countOf(given, "test"), countOf(result.differing, "varied input"),
                                     failure(baseline.order[given])));
}

/// Says in what a program that is good enough still differs from what is expected.
void TestSearch::describeRest(CFrontend &frontend, StringRef subject) {
  if (auto failed = failedWishes(frontend.program()); !failed.empty())
    result.remarks.push_back(formatv(
        "{0} differs from the reference on {1} beyond the range of the tests, which the task may rule out; {2}",
        subject, countOf(failed.size(), "input"), failureOf(frontend, *failed.front().first, failed.front().second)));
  Interpreter interpreter(frontend.program());
  for (const ProgramTest &test : tests.take_front(isExact ? 0 : given))
    if (uint64_t steps = MostSteps; !isLate())
      if (auto output = outputOf(interpreter, test.input, steps); output && *output != test.exactOutput)
        return result.remarks.push_back(formatv("{0} would fail with --exact-output; {1}: {2}", subject, test.name,
                                                describeDifference(*output, test, true)));
}

void TestSearch::noteRuledOut(const Version &version, CFrontend &frontend, const ProgramTest &test,
                              const Trial &trial) {
  if (!result.failing || ruledOut++)
    return;
  auto [file, line] = version.lines.back();
  StringRef rest = version.texts[file];
  for (unsigned i = 1; i < line; ++i)
    rest = rest.split('\n').second;
  firstRuledOut = formatv("`{0}` at {1}:{2}; {3}", rest.split('\n').first.trim(), files[file].name, line,
                          failureOf(frontend, test, trial));
}

//===----------------------------------------------------------------------===//
// The search
//===----------------------------------------------------------------------===//

TestSearch::Version TestSearch::edited(Version version, const SlipEdit &edit) {
  std::string &text = version.texts[edit.file];
  const SourceEdit &first = edit.parts.front();
  size_t offset = first.length ? text.find_first_not_of("\r\n", first.offset) : first.offset;
  version.lines.emplace_back(edit.file, StringRef(text).take_front(offset).count('\n') + 1);
  text = applyEdits(text, edit.parts);
  version.rarity += edit.rarity;
  return version;
}

/// Many candidates never end, so a long run is granted only to one that mends some test and is wrong in none.
TestSearch::Answer TestSearch::examine(const Version &version, Baseline &baseline, uint64_t patience) {
  std::unique_ptr<CFrontend> frontend = read(version);
  if (!frontend)
    return Answer::Fails;
  ++result.statistics.candidates;
  Interpreter interpreter(frontend->program());
  std::vector<size_t> slow;
  bool hasMended = false;
  for (auto test = baseline.order.begin(); test != baseline.order.end(); ++test) {
    Trial trial = attempt(interpreter, tests[*test], std::min(patience * baseline.steps[*test], MostSteps));
    if (isLate() || (trial.isUnfinished() && !hasMended))
      return Answer::Unfinished;
    if (trial.isUnfinished()) {
      slow.push_back(*test);
    } else if (!trial.passes()) {
      ++result.statistics.refutedByRuns;
      if (*test >= given && slow.empty())
        noteRuledOut(version, *frontend, tests[*test], trial);
      auto first = baseline.order.begin() + static_cast<ptrdiff_t>(*test < given ? 0 : given);
      if (baseline.steps[*test] <= 2 * baseline.steps[*first])
        std::rotate(first, test, test + 1);
      return Answer::Fails;
    }
    hasMended |= !baseline.trials[*test].passes();
  }
  for (size_t test : slow)
    if (Trial trial =
            attempt(interpreter, tests[test], std::min(Patience * patience * baseline.steps[test], MostSteps));
        isLate() || !trial.passes())
      return trial.isUnfinished() ? Answer::Unfinished : Answer::Fails;
  if (repairs.empty())
    result.statistics.secondsToFirst = watch.seconds();
  Version repair = version;
  repair.isOdd = countOddities(*frontend) > oddities;
  repair.strays = failedWishes(frontend->program()).size();
  // Only the repairs with the fewest flaws are kept.
  if (!repairs.empty() && repair.flaws() < repairs.front().flaws())
    repairs.clear();
  if (repairs.size() < std::max(Compared, options.maxRepairs) &&
      (repairs.empty() || repair.flaws() == repairs.front().flaws()))
    repairs.push_back(std::move(repair));
  return Answer::Passes;
}

void TestSearch::search(const Version &base, ArrayRef<SlipEdit> edits, Baseline &baseline) {
  result.statistics.mutations += edits.size();
  // Edits that are much rarer than a known repair would not be among the first. Any edit is better than an odd one.
  auto isOver = [&](unsigned rarity) {
    if (isLate() || repairs.empty() || repairs.front().isOdd)
      return isLate();
    const Version &best = repairs.front();
    return (!best.strays && (options.maxRepairs == 1 || repairs.size() >= std::max(Compared, options.maxRepairs))) ||
           (options.maxRepairs <= Shown && rarity > best.rarity + 2);
  };
  std::vector<Version> unfinished;
  for (const SlipEdit &edit : edits) {
    if (isOver(base.rarity + edit.rarity))
      break;
    if (baseline.missed.contains(edit.branch))
      continue;
    Version version = edited(base, edit);
    if (isNew(version, examined) && examine(version, baseline, 1) == Answer::Unfinished &&
        version.rarity <= SlipEdit::Occasional)
      unfinished.push_back(std::move(version));
  }
  // A program that fails early tells nothing of how long the right one takes.
  bool isUnmeasured = all_of(ArrayRef(baseline.trials).take_front(given), std::not_fn(&Trial::passes));
  for (const Version &version : unfinished)
    if (base.lines.empty() && (repairs.empty() || repairs.front().isOdd) && !isLate())
      examine(version, baseline, isUnmeasured && version.rarity == SlipEdit::Typical ? Patience * Patience : Patience);
}

/// Adds the versions that get further than the base, one for each way to behave in the tests.
void TestSearch::keepPromising(const Version &base, ArrayRef<SlipEdit> edits, const Baseline &baseline,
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
  for (const SlipEdit &edit : edits) {
    if (isLate())
      break;
    Version version = edited(base, edit);
    std::unique_ptr<CFrontend> frontend = isNew(version, measured) ? read(version) : nullptr;
    if (!frontend || countOddities(*frontend) > oddities)
      continue;
    Interpreter interpreter(frontend->program());
    Conduct conduct;
    version.passed = 0;
    version.progress = 0;
    for (size_t test : chosen) {
      Trial trial = attempt(interpreter, tests[test], baseline.steps[test]);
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
// The order
//===----------------------------------------------------------------------===//

/// Inputs of tests with words from the same places in other tests, which makes it likely that they are valid.
std::vector<std::string> TestSearch::variedInputs() const {
  constexpr size_t Wanted = 100, Shortest = 30;
  std::vector<SmallVector<StringRef>> words;
  for (const ProgramTest &test : tests.take_front(std::min(given, Shortest)))
    SplitString(test.input, words.emplace_back());
  std::mt19937 random(1);
  std::vector<std::string> inputs;
  for (size_t i = 0; i < Wanted; ++i) {
    size_t test = i % words.size();
    std::vector<SourceEdit> edits;
    for (auto [place, word] : enumerate(words[test]))
      // The first word often says how many follow.
      if (const auto &other = words[random() % words.size()];
          place < other.size() && (place > 0 || other.size() == words[test].size()) && random() % 2)
        edits.push_back({static_cast<size_t>(word.data() - tests[test].input.data()), word.size(), other[place].str()});
    inputs.push_back(applyEdits(tests[test].input, edits));
  }
  return inputs;
}

void TestSearch::rank() {
  using Outputs = std::vector<std::optional<std::string>>;
  std::vector<std::string> inputs = repairs.size() > 1 ? variedInputs() : std::vector<std::string>();
  auto outputsOf = [&](const Program &program) {
    Interpreter interpreter(program);
    Outputs outputs;
    uint64_t steps = MostSteps / Compared;
    for (const std::string &input : inputs)
      outputs.push_back(isLate() ? std::nullopt : outputOf(interpreter, input, steps));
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
  for (size_t size = 1; !bases.empty() && repairs.empty(); ++size)
    for (const Version &base : std::exchange(bases, {})) {
      std::unique_ptr<CFrontend> own = size > 1 ? read(base) : nullptr;
      CFrontend &frontend = own ? *own : original;
      Baseline baseline = survey(frontend.program());
      if (size == 1)
        describe(baseline);
      if (baseline.failing.empty() || isLate())
        continue;
      std::vector<SlipEdit> edits = slipEdits(frontend, baseline.failing, options.mutations);
      erase_if(edits, [&](const SlipEdit &edit) {
        return size > 1 && (edit.rarity > SlipEdit::Occasional || base.rarity + edit.rarity > SlipEdit::SpecialCase);
      });
      auto likely =
          ArrayRef(edits).take_while([](const SlipEdit &edit) { return edit.rarity <= SlipEdit::Occasional; });
      search(base, likely, baseline);
      search(base, ArrayRef(edits).drop_front(likely.size()), baseline);
      if (repairs.empty() && size != options.maxSize)
        keepPromising(base, likely, baseline, bases);
    }
  rank();
  if (ruledOut)
    result.remarks.push_back(formatv("the reference rules out {0} that would pass all tests, such as {1}",
                                     countOf(ruledOut, "edit"), firstRuledOut));
  if (!result.repairs.empty())
    describeRest(*readProgram(files, result.repairs.front().texts, reading, original.program().isMath), "repair 1");
  else if (!result.failing && !result.differing)
    describeRest(original, "the program");
  result.statistics.seconds = watch.seconds();
  return std::move(result);
}

Expected<TestRepairResult> repairByTests(CFrontend &frontend, ArrayRef<ProgramTest> tests, const TestOptions &testing,
                                         const ReadingOptions &reading, const MutationRepairOptions &options,
                                         const Budget &budget) {
  if (!testing.reference)
    return TestSearch(frontend, tests, {}, testing.isExact, reading, options, budget).run();
  std::string name = sourceFilesOf(*testing.reference).front().name;
  if (std::string failure =
          TestSearch(*testing.reference, tests, {}, testing.isExact, reading, options, budget).firstFailure();
      !failure.empty() && budget.exceeded() == Budget::Limit::None)
    return problem("the reference '" + name + "' fails a test; " + failure);
  VariedTests varied = varyTests(testing.reference->program(), tests, reading.checkUndefined, testing.seed, budget);
  std::vector<ProgramTest> required = tests.vec();
  append_range(required, varied.within);
  TestRepairResult result =
      TestSearch(frontend, required, varied.beyond, testing.isExact, reading, options, budget).run();
  // A difference beyond the range of the tests counts as a slip if one common edit removes it.
  if (!result.failing && !result.differing && !varied.beyond.empty()) {
    append_range(required, varied.beyond);
    MutationRepairOptions small = options;
    small.maxSize = 1;
    small.mutations.level = std::min(small.mutations.level, 2U);
    if (TestRepairResult wider = TestSearch(frontend, required, {}, testing.isExact, reading, small, budget).run();
        !wider.repairs.empty() || (!wider.differing && wider.limit == Budget::Limit::None))
      result = std::move(wider);
  }
  std::string compared = formatv("{0} gives the outputs for {1} within the range of the tests, and for {2} beyond it",
                                 name, countOf(varied.within.size(), "varied input"), varied.beyond.size());
  if (varied.dropped)
    compared += formatv("; it fails or takes too long on {0} more", varied.dropped);
  result.remarks.insert(result.remarks.begin(), compared);
  return result;
}

} // namespace tenon::seq
